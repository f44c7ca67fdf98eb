package quorumbook.repl.grading.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.repl.grading.report.KnownMistakes.Mistake;
import quorumbook.repl.grading.report.WrongAnswers.Group;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.proof.Fingerprint;
import quorumbook.repl.testing.Checkout;

class KnownMistakesTest {
    private static final String ACKS = "kafka/acks";
    private static final Path OURS = Checkout.HOME.resolve("answers");

    @TempDir
    Path folder;

    /** Two wrong answers that look the same, one of two checks, and one without a page. */
    static Path bundle(Path folder) throws IOException {
        Path wrong = Files.createDirectories(folder.resolve("kafka/acks/wrong"));
        wrongAnswer(wrong, "one-replica", "topic-keeps-copies", "All of one is one.", """
                ✗ the topic keeps copies  topic-keeps-copies
                  expected  payments-0b0c with 1 partition, 3 replicas
                  actual    1 partition, 1 replicas
                  see       kafka-topics --describe --topic payments-0b0c
                – records are acknowledged  records-are-acknowledged
                  skipped   judged once 'topic-keeps-copies' holds

                Not yet. /hint helps.
                """);
        wrongAnswer(wrong, "two-replicas", "topic-keeps-copies", "time limit: 5 s", """
                ✗ the topic keeps copies  topic-keeps-copies
                  expected  payments-0b0c with 1 partition, 3 replicas
                  actual    1 partition, 2 replicas
                  see       kafka-topics --describe --topic payments-0b0c
                """);
        wrongAnswer(wrong, "answers-nothing", "foretold-the-second", "No answer is no guess.", """
                ✗ you foretold the first  foretold-the-first
                ✗ you foretold the second  foretold-the-second
                  expected  an answer, sealed before the experiment
                  actual    no answer yet
                  see       /predict
                """);
        Files.writeString(wrong.resolve("never-proved.jsh"), "// caught by: topic-keeps-copies\n");
        return folder;
    }

    private static void wrongAnswer(Path wrong, String name, String check, String why, String page) throws IOException {
        Files.writeString(wrong.resolve(name + ".jsh"), "// caught by: " + check + "\n// " + why + "\nint x;\n// no\n");
        Files.writeString(wrong.resolve(name + ".page.txt"), page);
    }

    static AttemptResult likeOneReplica(String learner) {
        return new Handmade(learner, ACKS)
                .fail("topic-keeps-copies", "payments-ffe1 with 1 partition, 3 replicas", "1 partition, 1 replicas")
                .skipped("records-are-acknowledged", "judged once 'topic-keeps-copies' holds")
                .done();
    }

    @Test
    void aWrongAnswerIsKnownWhateverItsNamesAndNumbersAre() throws IOException {
        KnownMistakes known = KnownMistakes.in(bundle(folder));

        assertThat(known.matching(likeOneReplica("ada")))
                .containsExactly(
                        new Mistake("one-replica", "topic-keeps-copies", "All of one is one.", Map.of()),
                        new Mistake("two-replicas", "topic-keeps-copies", "", Map.of()));
    }

    @Test
    void aFailureThatTheScoringRunAddsDoesNotHideTheFirstMistake() throws IOException {
        AttemptResult result = new Handmade("ada", ACKS)
                .fail("topic-keeps-copies", "payments-ffe1 with 1 partition, 3 replicas", "1 partition, 1 replicas")
                .fail("records-are-acknowledged", "1000", "999")
                .withShares()
                .done();

        assertThat(KnownMistakes.in(bundle(folder)).matching(result))
                .extracting(Mistake::name)
                .containsExactly("one-replica", "two-replicas");
    }

    @Test
    void checksThatSaySoTogetherAreReadTogether() throws IOException {
        AttemptResult result = new Handmade("ada", ACKS)
                .fail("foretold-the-first", "an answer, sealed before the experiment", "no answer yet")
                .fail("foretold-the-second", "an answer, sealed before the experiment", "no answer yet")
                .done();

        assertThat(KnownMistakes.in(bundle(folder)).matching(result))
                .extracting(Mistake::name)
                .containsExactly("answers-nothing");
    }

    @Test
    void otherChecksOrOtherEvidenceAreAnotherMistake() throws IOException {
        KnownMistakes known = KnownMistakes.in(bundle(folder));
        String expected = "payments-ffe1 with 1 partition, 3 replicas";

        assertThat(known.matching(new Handmade("ada", ACKS)
                        .fail("topic-keeps-copies", expected, "there is no such topic")
                        .done()))
                .isEmpty();
        assertThat(known.matching(new Handmade("ada", ACKS)
                        .fail("topic-keeps-copies", expected, "1 partition, 1 replicas")
                        .fail("records-are-acknowledged", "1000", "999")
                        .done()))
                .isEmpty();
        assertThat(known.matching(new Handmade("ada", "kafka/other")
                        .fail("topic-keeps-copies", expected, "1 partition, 1 replicas")
                        .done()))
                .isEmpty();
        assertThat(known.matching(
                        new Handmade("ada", ACKS).pass("topic-keeps-copies").done()))
                .isEmpty();
    }

    @Test
    void evidenceIsReadHoweverManyGivenWordsItLists() {
        String words = "ana-99fe" + ", ben-0112".repeat(50_000);

        assertThat(Fingerprint.Failed.of("one", words, "none"))
                .isEqualTo(Fingerprint.Failed.of("one", "cleo-abcd", "none"));
    }

    @Test
    void learnersWithTheSameMistakeAreOneGroupAndTheMostFrequentIsFirst() throws IOException {
        Stream<AttemptResult> results = Stream.of(
                new Handmade("a", ACKS)
                        .fail("topic-keeps-copies", "a topic", "none")
                        .done(),
                likeOneReplica("b"),
                likeOneReplica("c"),
                new Handmade("d", ACKS).pass("topic-keeps-copies").done(),
                new Handmade("e", ACKS).unknown("topic-keeps-copies", "gone").done(),
                likeOneReplica("f"),
                new Handmade("g", ACKS)
                        .fail("topic-keeps-copies", "a topic", "a queue")
                        .done());

        List<Group> groups = WrongAnswers.in(results, KnownMistakes.in(bundle(folder))::matching);

        assertThat(groups)
                .extracting(group ->
                        group.results().stream().map(AttemptResult::learner).toList())
                .containsExactly(List.of("b", "c", "f"), List.of("a", "g"));
        assertThat(groups.get(1).names()).isEmpty();
        assertThat(groups.get(1).evidence().get("topic-keeps-copies")).hasSize(2);
    }

    @Test
    void withoutABundleTheSameChecksAreOneGroup() {
        assertThat(WrongAnswers.in(Stream.of(likeOneReplica("a"), likeOneReplica("b")), any -> List.of()))
                .singleElement()
                .satisfies(group -> assertThat(group.names()).isEmpty());
    }

    @Test
    void everyWrongAnswerOfOursIsKnownByItsOwnPage() {
        assumeThat(OURS).as("a copy for learners has no answers").exists();
        KnownMistakes known = KnownMistakes.in(OURS);

        assertThat(known.matching(new Handmade("ada", "zookeeper/compare-and-set")
                        .fail(
                                "every-write-builds-on-the-last",
                                "when clients share the counter, each write adds 1",
                                "you changed 1011 to 1010, so an update is lost")
                        .done()))
                .extracting(Mistake::name)
                .startsWith("any-version-will-do")
                .containsExactlyInAnyOrder(
                        "a-lock-that-others-do-not-know",
                        "any-version-will-do",
                        "counts-on-without-reading",
                        "lock-of-one-jvm",
                        "makes-up-for-the-lost-in-the-end",
                        "old-value-with-the-new-version",
                        "w3-prints-success-words");
        assertThat(known.matching(new Handmade("ada", "kafka/acks")
                        .fail(
                                "no-acknowledged-record-is-lost",
                                "every record that send reported is in payments-77fe",
                                "round 1 lost records that your program had reported as acknowledged, such as 1b1-3f2a-3 of sender 2, 1c1-0c1d-31 of sender 3")
                        .done()))
                .extracting(Mistake::name)
                .contains("acks-one");
        assertThat(known.matching(new Handmade("ada", "zookeeper/node-kinds")
                        .fail(
                                "plain-znodes-are-counted",
                                "you answer when the last znode created was a plain one",
                                "the last one then was x0000000011, a sequential one")
                        .done()))
                .extracting(Mistake::name)
                .containsExactly("no-plain-znode-before-the-answer");
        assertThat(known.matching(new Handmade("ada", "kafka/topics-and-order")
                        .fail(
                                "moves-were-foretold",
                                "the result matches your prediction for moving-keys: [ana-99fe, ben-0112, cleo-abcd]",
                                "these keys moved to another partition: ana-99fe, ben-0112")
                        .done()))
                .extracting(Mistake::name)
                .containsExactly("expects-all-keys-to-move");
    }

    @Test
    void anotherFolderIsRefusedWithWhatWasMeant() {
        assertThatThrownBy(() -> KnownMistakes.in(folder))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(folder.toString())
                .hasMessageContaining("zookeeper/tree/wrong");
        assertThatThrownBy(() -> KnownMistakes.in(folder.resolve("nowhere")))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aWrongPredictionIsTheSameMistakeOnAPageAsInAResult() {
        String page = "✗ Your answer to leader is wrong: you answered \"zk1\".  leads\n  actual    zk2 leads\n";

        assertThat(Fingerprint.ofPage(page).failed())
                .containsExactly(Fingerprint.Failed.of(
                        "leads", "the result matches your prediction for leader: zk1", "zk2 leads"));
    }
}
