package quorumbook.repl.classroom.room;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static quorumbook.repl.classroom.Fixtures.COURSE;
import static quorumbook.repl.classroom.Fixtures.TREE;
import static quorumbook.repl.classroom.Fixtures.at;
import static quorumbook.repl.classroom.Fixtures.checked;
import static quorumbook.repl.classroom.Fixtures.failure;
import static quorumbook.repl.classroom.Fixtures.working;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quorumbook.repl.classroom.Fixtures;
import quorumbook.repl.classroom.protocol.ExerciseProgress;
import quorumbook.repl.classroom.protocol.Inbox;
import quorumbook.repl.classroom.protocol.JoinRequest;
import quorumbook.repl.classroom.protocol.Limits;
import quorumbook.repl.classroom.protocol.ProgressUpdate;
import quorumbook.repl.net.http.Secrets;
import quorumbook.repl.testing.Checkout;

class RoomTest {
    private final Fixtures.ManualClock clock = new Fixtures.ManualClock();
    private final List<String> warnings = new ArrayList<>();

    @TempDir
    Path root;

    private ClassFolder folder;
    private Room room;

    @BeforeEach
    void open() throws IOException {
        folder = ClassFolder.open(root);
        reload();
    }

    @AfterEach
    void close() throws IOException {
        folder.close();
    }

    private void reload() throws IOException {
        room = Room.open(folder, COURSE, clock, () -> {}, warnings::add);
    }

    private Member join(String name) throws IOException {
        return room.join(new JoinRequest(name, Secrets.create()));
    }

    @Test
    void namesakesGetTheirOwnPlacesAndFolders() throws IOException {
        Member first = join("Ana Silva");
        Member second = join("ana  silva");

        room.handIn(first, TREE, "first".getBytes(UTF_8), Duration.ZERO);
        room.handIn(second, TREE, "second".getBytes(UTF_8), Duration.ZERO);

        assertThat(second.identity().name()).isEqualTo("ana silva (2)");
        assertThat(root.resolve("submissions/Ana-Silva/zookeeper/tree.jsh")).hasContent("first");
        assertThat(root.resolve("submissions/ana-silva-2/zookeeper/tree.jsh")).hasContent("second");
    }

    @Test
    void aKnownTokenReturnsToItsPlaceAfterLeavingAndARestart() throws IOException {
        JoinRequest request = new JoinRequest("Ana", Secrets.create());
        room.leave(room.join(request));
        reload();
        assertThatThrownBy(() -> room.authenticate(request.token())).hasMessageContaining("You have left");

        room.join(request);

        assertThat(room.authenticate(request.token()).identity().name()).isEqualTo("Ana");
        assertThat(room.snapshot()).hasSize(1);
        assertThat(folder.learners().resolve("1.json")).content().doesNotContain(request.token());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ../../etc/passwd    | etc-passwd
            C:\\Users\\ana      | C-Users-ana
            .hidden             | hidden
            --force             | force
            ana_tree.jsh        | ana-tree-jsh
            <script>x</script>  | script-x-script
            NUL                 | learner-NUL
            Kafka               | learner-Kafka
            submission          | learner-submission
            """)
    void aNameBecomesOneHarmlessFolder(String name, String expected) {
        assertThat(FolderNames.of(name, COURSE)).isEqualTo(expected);
    }

    @Test
    void aNewerSubmissionKeepsTheEarlierOnesAndARepeatedOneAddsNothing() throws IOException {
        Member ana = join("Ana");

        for (String text : List.of("one", "two", "two", "three")) {
            room.handIn(ana, TREE, text.getBytes(UTF_8), Duration.ZERO);
        }

        assertThat(root.resolve("submissions/Ana/zookeeper/tree.jsh")).hasContent("three");
        assertThat(root.resolve("earlier/Ana/zookeeper/tree.1.jsh")).hasContent("one");
        assertThat(root.resolve("earlier/Ana/zookeeper/tree.2.jsh")).hasContent("two");
        assertThat(root.resolve("earlier/Ana/zookeeper/tree.3.jsh")).doesNotExist();
    }

    @Test
    void aVersionBeyondTheQuotaIsRefusedAndTheLastOneStays() throws IOException {
        Member ana = join("Ana");
        room.handIn(ana, TREE, "kept".getBytes(UTF_8), Duration.ZERO);
        Files.write(
                Files.createDirectories(root.resolve("earlier/Ana")).resolve("old"),
                new byte[Limits.STORED_BYTES_PER_LEARNER]);

        assertThatThrownBy(() -> room.handIn(ana, TREE, "new".getBytes(UTF_8), Duration.ZERO))
                .hasMessageContaining("exceed 8 MiB");
        assertThat(root.resolve("submissions/Ana/zookeeper/tree.jsh")).hasContent("kept");
    }

    @Test
    void aFullClassRefusesNewLearners() throws IOException {
        Member ana = join("Ana");
        String file = Files.readString(folder.learners().resolve("1.json"));
        for (int id = 2; id <= Limits.LEARNERS; id++) {
            Files.writeString(
                    folder.learners().resolve(id + ".json"),
                    file.replace(ana.identity().tokenHash(), "hash" + id));
        }
        reload();

        assertThatThrownBy(() -> join("Ben")).hasMessageContaining("it has 500 learners");
    }

    @Test
    void anUpdateThatArrivesTwiceCountsOnceAndARestartedWorkbookErasesNothing() throws IOException {
        Member ana = join("Ana");
        ProgressUpdate update = at(checked(TREE, 1, failure(0, "values-are-exact")));
        room.report(ana, update);
        room.report(ana, update);
        assertThat(ana.learner().activity().failures()).isEqualTo(1);

        ExerciseProgress restored = new ExerciseProgress(TREE, true, false, 1, 0, Optional.empty(), Map.of());
        room.report(ana, new ProgressUpdate(TREE, true, List.of(restored)));

        assertThat(ana.learner().progress(TREE)).contains(update.exercises().get(0));
    }

    @Test
    void onlyIdsOfTheCourseAreStored() throws IOException {
        Member ana = join("Ana");

        room.report(ana, at(checked(TREE, 1, failure(0, "made-up"))));
        room.report(ana, at(working(TREE, Map.of("made-up", "yes"))));
        room.report(ana, at(working("made-up/too", Map.of())));

        assertThat(folder.learners().resolve("1.json")).content().contains(TREE).doesNotContain("made-up");
        assertThatThrownBy(() -> room.handIn(ana, "../../x", new byte[1], Duration.ZERO))
                .hasMessageContaining("no such exercise");
    }

    @Test
    void aWriteThatACrashCutOffLeavesTheAcknowledgedState() throws IOException {
        room.report(join("Ana"), at(Fixtures.passed(TREE)));
        Files.writeString(folder.learners().resolve(".123.tmp"), "{\"version\": 1, \"ident");

        reload();

        assertThat(warnings).isEmpty();
        assertThat(room.snapshot().get(0).learner().progress(TREE)).contains(Fixtures.passed(TREE));
    }

    @Test
    void aDamagedFileIsReportedAndItsLearnersWorkIsNotGivenToANamesake() throws IOException {
        room.handIn(join("Ana"), TREE, "work".getBytes(UTF_8), Duration.ZERO);
        Files.writeString(folder.learners().resolve("1.json"), "{\"version\": 1, \"ident");

        reload();

        assertThat(warnings).singleElement().asString().contains("1.json cannot be read", "/join again");
        assertThat(join("Ana").identity()).extracting("id", "folder").containsExactly(2, "Ana-2");
    }

    @Test
    void aFolderCanBeOpenOnlyOnce() {
        assertThatIOException().isThrownBy(() -> ClassFolder.open(root)).withMessageContaining("is using this folder");
    }

    @Test
    void aMessageIsNotDeliveredAfterAnHour() throws IOException {
        Announcements announcements = new Announcements(folder, clock);
        announcements.send("old");
        clock.advance(Duration.ofMinutes(61));
        announcements.send("new");

        assertThat(new Announcements(folder, clock).after(0).messages())
                .containsExactly(new Inbox.Message(2, clock.instant(), "new", Optional.empty()));
    }

    @Test
    void filesOfVersionOneAreRead() throws IOException {
        Path stored = Checkout.HOME.resolve("repl/classroom/src/test/resources/classroom-1");
        Files.copy(stored.resolve("learner.json"), folder.learners().resolve("7.json"));
        Files.copy(stored.resolve("messages.json"), folder.messages());

        reload();

        Learner learner = room.authenticate("made-up-token-of-the-fixture").learner();
        assertThat(learner.identity())
                .extracting("id", "name", "folder")
                .containsExactly(7, "Ana Example", "Ana-Example");
        assertThat(learner.activity().failures()).isEqualTo(2);
        assertThat(learner.progress("zookeeper/first-start").orElseThrow().predictions())
                .containsEntry("after-3", "zk3");
        assertThat(learner.progress("zookeeper/first-start").orElseThrow().lastCheck())
                .isPresent();
        assertThat(learner.handedIn()).containsExactly(TREE);
        assertThat(learner.hand().orElseThrow().request().lines()).containsExactly("/start zk1");
        assertThat(new Announcements(folder, () -> Instant.parse("2026-10-05T09:31:00Z"))
                        .after(0)
                        .messages())
                .extracting(Inbox.Message::text)
                .containsExactly("Five minutes left.");
    }
}
