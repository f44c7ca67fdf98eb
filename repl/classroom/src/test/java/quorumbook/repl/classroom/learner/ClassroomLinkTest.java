package quorumbook.repl.classroom.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static quorumbook.repl.classroom.Fixtures.TREE;
import static quorumbook.repl.classroom.Fixtures.eventuallyContains;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.lessons.LessonId;
import quorumbook.repl.classroom.LocalClass;
import quorumbook.repl.classroom.protocol.Invitation;
import quorumbook.repl.net.tls.Pin;
import quorumbook.repl.page.CapturingScreen;
import quorumbook.repl.testing.Checkout;

class ClassroomLinkTest {
    @TempDir
    Path folder;

    private LocalClass teacher;
    private CapturingScreen screen;
    private ClassroomLink link;

    @BeforeEach
    void start() throws Exception {
        teacher = new LocalClass(folder.resolve("class"));
        startWorkbook();
    }

    @AfterEach
    void stop() throws IOException {
        link.close();
        teacher.close();
    }

    private Path file() {
        return folder.resolve("classes.json");
    }

    private void startWorkbook() {
        screen = new CapturingScreen("somebody is at the prompt");
        link = new ClassroomLink(Optional.of(file()), screen, id -> true);
        link.resume();
    }

    /** An outcome comes back at once or is shown later, depending on the machine's speed. */
    private void expect(Outcome outcome, String text) throws InterruptedException {
        eventuallyContains(() -> outcome.page().plainText() + screen.text(), text);
    }

    private void join() throws InterruptedException {
        expect(link.join(teacher.invitation(), "Ana"), "You have joined the class as Ana.");
    }

    @Test
    void progressAndWorkFromAnOutageArriveWhenTheTeacherIsBack() throws Exception {
        join();
        teacher.close();
        eventuallyContains(screen::text, "You can keep working");
        link.progress().restore(LessonId.of(TREE), true, 4, 0);
        link.handIn(Map.of(TREE, "work"), Set.of());
        assertThat(screen.text()).contains("not handed in yet").doesNotContain("Handed in:");

        teacher.reopen();

        eventuallyContains(screen::text, "Handed in: zookeeper/tree.");
        assertThat(teacher.html()).contains("tree: passed, 4 checks, 0 hints, handed in");
        assertThat(screen.text()).containsOnlyOnce("You can keep working");
    }

    @Test
    void aRestartedWorkbookReconnectsSendsItsOutboxAndRepeatsNoMessage() throws Exception {
        join();
        teacher.announce("first message");
        eventuallyContains(() -> Files.readString(file()), "\"lastMessage\" : 1");
        teacher.close();
        link.handIn(Map.of(TREE, "work"), Set.of());
        link.close();
        assertThat(screen.text()).contains("Your teacher: first message", "tries again when you start it");
        teacher.reopen();
        teacher.announce("second message");

        startWorkbook();

        eventuallyContains(screen::text, "Handed in: zookeeper/tree.");
        eventuallyContains(screen::text, "second message");
        assertThat(screen.text()).contains("Connected to your class as Ana").doesNotContain("first message");
        assertThat(teacher.submissions().resolve("Ana/zookeeper/tree.jsh")).hasContent("work");
    }

    @Test
    void afterLeavingNothingIsSharedUntilTheLearnerReturnsToTheSamePlace() throws Exception {
        join();
        assertThat(link.leave().succeeded()).isTrue();
        eventuallyContains(teacher::html, "flag left");
        link.close();
        startWorkbook();
        link.progress().restore(LessonId.of(TREE), true, 4, 0);
        assertThat(link.status()).isEqualTo("You are not in a class.");

        join();

        eventuallyContains(teacher::html, "tree: passed, 4 checks");
        assertThat(teacher.html()).doesNotContain("Ana (2)", "flag left");
    }

    @Test
    void aWrongPinOrCodeEndsJoiningWithAReason() throws Exception {
        Invitation right = teacher.invitation();

        expect(
                link.join(new Invitation(right.host(), right.port(), new Pin("0".repeat(20)), right.joinCode()), "Ana"),
                "does not have the certificate of this invitation");
        expect(
                link.join(new Invitation(right.host(), right.port(), right.pin(), "000000"), "Ana"),
                "does not accept this invitation");

        assertThat(link.status()).isEqualTo("You are not in a class.");
    }

    @Test
    void aRefusedSubmissionDoesNotHoldUpTheOthers() throws Exception {
        join();

        Outcome outcome = link.handIn(Map.of("other/course", "work", TREE, "work"), Set.of());

        expect(outcome, "Handed in: zookeeper/tree.");
        expect(outcome, "other/course is not handed in. The class's course has no such exercise.");
    }

    @Test
    void aLearnerWithAnotherCourseAndATakenNameIsToldOfBoth() throws Exception {
        teacher.join("Ana");
        link = new ClassroomLink(Optional.empty(), screen, id -> !id.equals(TREE));

        Outcome outcome = link.join(teacher.invitation(), "Ana");

        expect(outcome, "as Ana (2)");
        expect(outcome, "this workbook lacks, such as zookeeper/tree");
    }

    @Test
    void aFileThatCannotBeReadIsReportedOnceAndNotReplaced() throws Exception {
        Files.writeString(file(), "{\"version\": 2}");
        startWorkbook();

        join();

        assertThat(screen.text()).containsOnlyOnce("classes.json cannot be read: it has version 2");
        assertThat(file()).hasContent("{\"version\": 2}");
    }

    @Test
    void anotherWorkbookNeitherDropsAnUnsentSubmissionNorBringsBackASentOne() throws IOException {
        Files.copy(Checkout.HOME.resolve("repl/classroom/src/test/resources/classroom-1/classes.json"), file());
        MembershipFile first = new MembershipFile(Optional.of(file()), screen);
        MembershipFile second = new MembershipFile(Optional.of(file()), screen);
        Membership atStart = first.all().get(0);

        first.update(
                atStart,
                each -> each.withoutQueued(TREE, "zk ls /\n").withQueued(Map.of("kafka/acks", "work"), Set.of()));
        Membership updated = second.update(atStart, each -> each.withLastMessage(4));

        assertThat(updated.outbox()).isEqualTo(Map.of("kafka/acks", "work"));
        assertThat(first.all()).containsExactly(updated);
    }

    @Test
    void aFileOfVersionOneIsRead() {
        Path stored = Checkout.HOME.resolve("repl/classroom/src/test/resources/classroom-1/classes.json");

        Membership membership =
                new MembershipFile(Optional.of(stored), screen).all().get(0);

        assertThat(Invitation.parse(membership.invitation()))
                .isEqualTo(new Invitation("192.0.2.7", 7420, new Pin("00421f3e5d7c9bbad9f8"), "a1b0cz"));
        assertThat(membership)
                .extracting("name", "token", "state", "lastMessage", "outbox")
                .containsExactly(
                        "Ana Example",
                        "made-up-token-of-the-fixture",
                        Membership.State.LEFT,
                        3,
                        Map.of(TREE, "zk ls /\n"));
    }

    @Test
    void handInsAreRememberedAndAFileWithoutThatRecordMayHaveAnyUntilTheClassAnswers() throws Exception {
        join();
        expect(link.handIn(Map.of(TREE, "work"), Set.of()), "Handed in");
        link.close();
        startWorkbook();
        assertThat(link.mayHaveHandedIn(TREE)).isTrue();
        assertThat(link.mayHaveHandedIn("kafka/acks")).isFalse();
        link.close();

        Files.writeString(file(), Files.readString(file()).replaceAll(",\\s*\"handedIn\"[^]]*]", ""));
        teacher.close();
        startWorkbook();
        assertThat(link.mayHaveHandedIn("kafka/acks")).isTrue();
        teacher.reopen();
        expect(link.handIn(Map.of(TREE, "more work"), Set.of()), "Handed in");
        eventuallyContains(() -> Files.readString(teacher.submissions().resolve("Ana/zookeeper/tree.jsh")), "more");

        assertThat(link.mayHaveHandedIn("kafka/acks")).isFalse();
        assertThat(screen.text()).doesNotContain("not saved");
    }

    @Test
    void aCopyOfTheDataFolderReplacesAPassOnlyOnRequestEvenIfItsWorkWasQueuedOffline() throws Exception {
        join();
        byte[] copy = Files.readAllBytes(file());
        expect(link.handIn(Map.of(TREE, "pass"), Set.of()), "Handed in");
        link.close();
        teacher.close();
        Path handedIn = folder.resolve("class/submissions/Ana/zookeeper/tree.jsh");

        Files.write(file(), copy);
        startWorkbook();
        assertThat(link.mayHaveHandedIn(TREE)).isFalse();
        link.handIn(Map.of(TREE, "fail"), Set.of(TREE));
        link.close();
        teacher.reopen();
        startWorkbook();

        eventuallyContains(screen::text, "zookeeper/tree is not handed in.");
        assertThat(screen.text()).contains("--replace");
        assertThat(handedIn).hasContent("pass");
        assertThat(link.hasStored(TREE, "pass")).contains(true);

        expect(link.handIn(Map.of(TREE, "fail"), Set.of()), "Handed in");
        assertThat(handedIn).hasContent("fail");
    }

    @Test
    void theSameUnsolvedWorkWithOtherNotesIsNoNewVersion() throws Exception {
        join();
        expect(link.handIn(Map.of(TREE, "work\n"), Set.of(TREE)), "Handed in");
        link.close();
        startWorkbook();

        expect(link.handIn(Map.of(TREE, "work\n// /check: failed\n"), Set.of(TREE)), "Handed in");

        assertThat(teacher.submissions().resolve("Ana/zookeeper/tree.jsh")).hasContent("work");
    }
}
