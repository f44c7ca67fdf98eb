package quorumbook.repl.classroom.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static quorumbook.repl.classroom.Fixtures.TREE;
import static quorumbook.repl.classroom.Fixtures.eventuallyContains;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.lessons.LessonId;
import quorumbook.repl.classroom.LocalClass;
import quorumbook.repl.classroom.protocol.HelpRequest;
import quorumbook.repl.classroom.protocol.Invitation;
import quorumbook.repl.net.tls.Pin;
import quorumbook.repl.net.tls.ServerIdentity;
import quorumbook.repl.page.CapturingScreen;
import quorumbook.repl.testing.Checkout;
import tools.jackson.databind.json.JsonMapper;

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
        link = new ClassroomLink(Optional.of(file()), screen, id -> true, teacher.clock);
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
    void workKeepsTheTimeAtWhichItWasFirstSentAlsoBehindALateVersion() throws Exception {
        Instant due = Instant.parse("2097-03-04T12:00:00Z");
        teacher.clock.advance(Duration.between(teacher.clock.instant(), due.minus(Duration.ofDays(1))));
        teacher.restartWith(
                folder.resolve("no roster"),
                Files.writeString(
                        folder.resolve("term.yaml"),
                        "assignments: [{name: one, exercises: [tree, acl], due: 2097-03-04 12:00 UTC}]"));
        join();
        teacher.close();
        teacher.clock.advance(Duration.ofHours(23));
        link.handIn(Map.of(TREE, "first"), Set.of());
        assertThat(screen.text().replaceAll("\\s+", " ")).contains("your teacher sees when you sent it");
        teacher.clock.advance(Duration.ofDays(1));
        link.handIn(Map.of(TREE, "first"), Set.of());
        link.handIn(Map.of(TREE, "second", "zookeeper/acl", "late"), Set.of());
        link.close();
        teacher.clock.advance(Duration.ofDays(5));

        teacher.reopen();
        startWorkbook();

        eventuallyContains(screen::text, "zookeeper/tree: It was sent in time, while the class was not running.");
        assertThat(screen.text()).contains("zookeeper/acl: It is late.");
        assertThat(folder.resolve("class/earlier/Ana/zookeeper/tree.1.jsh")).hasContent("first");
        assertThat(folder.resolve("class/private/arrivals/Ana.json"))
                .content()
                .containsOnlyOnce("2097-03-04T11:00:00Z");
        teacher.close();
        teacher.reopen();
        assertThat(teacher.html()).contains(">class was off<", ">late<");
    }

    @Test
    void aQuestionThatIsQueuedAtExitIsSentAtTheNextStartAndOnlyThen() throws Exception {
        join();
        teacher.close();
        link.raiseHand(new HelpRequest("What is a znode?", List.of("zk ls /")));
        link.close();
        assertThat(screen.text()).contains("Your question has not reached the class yet.");
        teacher.reopen();

        startWorkbook();

        eventuallyContains(screen::text, "Your hand is raised.");
        assertThat(file()).content().doesNotContain("znode");
        teacher.press("DELETE", "hands/" + LocalClass.attribute("data-lower", teacher.html()), "");
        eventuallyContains(screen::text, "Your teacher has lowered your hand.");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theNameThatTheTeacherHasGivenResumesTheMembership(boolean hasLeft) throws Exception {
        join();
        teacher.press("POST", "joining/close", "");
        expect(link.join(teacher.invitation(), "Ana Ruiz"), "takes no new learners");
        if (hasLeft) {
            link.leave();
        }
        teacher.press("POST", "learners/1/rename", "Ana Ruiz");

        expect(link.join(teacher.invitation(), "ana ruiz"), "You have joined the class as Ana Ruiz.");

        assertThat(link.status()).contains("as Ana Ruiz.");
        assertThat(teacher.html()).contains("of 1 connected");
    }

    @Test
    void anotherLearnerAtTheSameComputerGetsTheirOwnRow() throws Exception {
        join();
        link.leave();

        expect(link.join(teacher.invitation(), "Ben"), "You have joined the class as Ben.");

        assertThat(teacher.html()).contains("row-2", "flag left", "of 1 connected");
    }

    @Test
    void aJoinThatFailsLeavesTheLearnerInTheirClass() throws Exception {
        join();
        Invitation right = teacher.invitation();
        teacher.press("POST", "joining/close", "");

        List<Outcome> failures = new ArrayList<>(List.of(
                link.join(right, "Anna"),
                link.join(new Invitation(right.host(), right.port(), right.pin(), "000000"), "Ana"),
                link.join(
                        new Invitation(right.host(), right.port(), new Pin("0".repeat(20)), right.joinCode()), "Ana")));
        teacher.close();
        failures.add(link.join(right, "Anna"));
        teacher.reopen();

        assertThat(failures)
                .allSatisfy(each -> assertThat(each.page().plainText()).contains("Nothing has changed."));
        link.close();
        startWorkbook();
        expect(link.handIn(Map.of(TREE, "work"), Set.of()), "Handed in");
        assertThat(teacher.submissions().resolve("Ana/zookeeper/tree.jsh")).hasContent("work");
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
        link = new ClassroomLink(Optional.empty(), screen, id -> !id.equals(TREE), teacher.clock);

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

        Outbox.HandIn acks = new Outbox.HandIn("kafka/acks", "work", false, Optional.of(teacher.clock.instant()));
        first.update(
                atStart,
                each -> each.withOutbox(outbox ->
                        outbox.without(atStart.unsent().handIns().get(0)).with(acks)));
        Membership updated = second.update(atStart, each -> each.withLastMessage(4));

        assertThat(updated.unsent().handIns()).containsExactly(acks);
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
                .extracting("name", "token", "state", "lastMessage", "unsent")
                .containsExactly(
                        "Ana Example",
                        "made-up-token-of-the-fixture",
                        Membership.State.LEFT,
                        3,
                        Outbox.EMPTY.with(new Outbox.HandIn(TREE, "zk ls /\n", false, Optional.empty())));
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

        storeAsEarlierRelease("\"outbox\": {}");
        teacher.close();
        startWorkbook();
        assertThat(link.mayHaveHandedIn("kafka/acks")).isTrue();
        teacher.reopen();
        expect(link.handIn(Map.of(TREE, "more work"), Set.of()), "Handed in");
        eventuallyContains(() -> Files.readString(teacher.submissions().resolve("Ana/zookeeper/tree.jsh")), "more");

        assertThat(link.mayHaveHandedIn("kafka/acks")).isFalse();
        assertThat(screen.text()).doesNotContain("not saved");
    }

    /** Replaces the file by one with the same membership, and these fields of an earlier release. */
    private void storeAsEarlierRelease(String fields) throws IOException {
        Membership joined =
                new MembershipFile(Optional.of(file()), screen).all().get(0);
        Files.writeString(file(), """
            {"version": 1, "classes": [{"invitation": "%s", "name": "Ana", "token": "%s", "state": "JOINED", "lastMessage": 0, %s}]}
            """.formatted(joined.invitation(), joined.token(), fields));
    }

    @Test
    void workThatAnEarlierReleaseHasQueuedArrivesAndReplacesOnlyWhatItMay() throws Exception {
        join();
        expect(link.handIn(Map.of(TREE, "pass"), Set.of()), "Handed in");
        link.close();
        storeAsEarlierRelease("""
            "outbox": {"zookeeper/tree": "fail", "zookeeper/acl": "work"}, "onlyIfNew": ["zookeeper/tree"], "dueDates": null""");

        startWorkbook();

        eventuallyContains(screen::text, "Handed in: zookeeper/acl.");
        assertThat(teacher.submissions().resolve("Ana/zookeeper/acl.jsh")).hasContent("work");
        assertThat(teacher.submissions().resolve("Ana/zookeeper/tree.jsh")).hasContent("pass");
    }

    @Test
    void aClassWithoutThisProtocolMustBeUpdatedAndGetsTheWorkThen() throws Exception {
        join();
        link.leave();
        Invitation current = teacher.invitation();
        HttpsServer older = serverWithoutPaths();
        try {
            int port = older.getAddress().getPort();
            link.join(new Invitation(current.host(), port, current.pin(), current.joinCode()), "Ana");
            eventuallyContains(link::status, "Ask your teacher to update it");
            link.handIn(Map.of(TREE, "work"), Set.of());
            link.close();
        } finally {
            older.stop(0);
        }
        startWorkbook();

        link.join(current, "Ana");

        eventuallyContains(screen::text, "Handed in: zookeeper/tree.");
    }

    /** Has the certificate of the class, and answers every request with status 404. */
    private HttpsServer serverWithoutPaths() throws IOException, InterruptedException {
        Path keys = folder.resolve("class/private");
        String password = JsonMapper.shared()
                .readTree(keys.resolve("settings.json"))
                .path("keyStorePassword")
                .asString();
        HttpsServer server =
                HttpsServer.create(new InetSocketAddress(teacher.invitation().host(), 0), 0);
        server.setHttpsConfigurator(
                new HttpsConfigurator(ServerIdentity.loadOrCreate(keys.resolve("server.p12"), password)
                        .serverContext()));
        server.start();
        return server;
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
