package quorumbook.repl.grading.store;

import static org.assertj.core.api.Assertions.assertThat;
import static quorumbook.repl.grading.store.Attempts.NOON;
import static quorumbook.repl.grading.store.Attempts.input;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.cluster.Folders;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Outcome;

/** Of all that several runs have kept in one folder, what the pages show. */
class WhatCountsTest {
    private static final String TREE = "zookeeper/tree";
    private static final String ACKS = "kafka/acks";

    @TempDir
    private Path out;

    @Test
    void whatARunDoesNotJudgeStaysAsAnEarlierOneLeftIt() throws IOException {
        AttemptResult tree = Attempts.of("alice", TREE, 7);
        AttemptResult acks = Attempts.of("alice", ACKS, 7);
        AttemptResult late = Attempts.of("bob", TREE, 7);

        assertThat(run(tree)).containsExactly(tree);
        assertThat(run(acks)).containsExactly(acks, tree);
        assertThat(run(late)).containsExactly(acks, tree, late);
    }

    @Test
    void aLaterRunReplacesWhatItJudgesWhateverTheClockSays() throws IOException {
        AttemptResult first = Attempts.of("alice", TREE, 7, NOON, Outcome.PASS);
        AttemptResult second = Attempts.of("alice", TREE, 8, NOON.minusSeconds(60), Outcome.FAIL);

        run(first);

        assertThat(run(second)).containsExactly(second);
    }

    @Test
    void whoReturnsToAnEarlierSubmissionHasItsVerdictAlsoAfterTheNextRun() throws IOException {
        AttemptResult first = Attempts.of("alice", TREE, 7, NOON, Outcome.PASS);
        AttemptResult second = Attempts.of("alice", TREE, 8, NOON.plusSeconds(60), Outcome.FAIL);
        AttemptResult acks = Attempts.of("alice", ACKS, 7);
        run(first);
        run(second);

        try (Store store = Store.open(out)) {
            assertThat(store.markLatest(List.of(first))).containsExactly(first);
        }

        assertThat(run(acks)).containsExactly(acks, first);
        assertThat(Files.readAllLines(out.resolve("index.jsonl"))).hasSize(4);
    }

    @Test
    void anIndexThatWasLostIsWrittenInTheOrderOfTime() throws IOException {
        AttemptResult last = Attempts.of("alice", TREE, 10, NOON.plusSeconds(9), Outcome.PASS);
        for (int second = 0; second < 9; second++) {
            run(Attempts.of("alice", TREE, second, NOON.plusSeconds(second), Outcome.FAIL));
        }
        run(last);
        Files.delete(out.resolve("index.jsonl"));

        assertThat(run()).containsExactly(last);
    }

    @Test
    void whatIsTakenOutOfTheReceiptsIsSaidOnceAndCountsNoLonger() throws IOException {
        AttemptResult tree = Attempts.of("alice", TREE, 7);
        run(tree, Attempts.of("alice", ACKS, 7), Attempts.of("docs", TREE, 7), Attempts.of("docs", TREE, 8));
        Folders.delete(out.resolve("receipts/docs"));
        Folders.delete(out.resolve("receipts/alice/kafka/acks"));

        try (Store store = Store.open(out)) {
            assertThat(store.remarks())
                    .containsExactly("No longer in " + out.resolve("receipts")
                            + ", and not counted: kafka/acks of alice, zookeeper/tree of docs.");
        }
        try (Store store = Store.open(out)) {
            assertThat(store.remarks()).isEmpty();
            assertThat(store.markLatest(List.of())).containsExactly(tree);
        }
    }

    /** What counts after a run that judged these. */
    private List<AttemptResult> run(AttemptResult... results) throws IOException {
        try (Store store = Store.open(out)) {
            for (AttemptResult result : results) {
                store.save(Attempts.run(result), input());
            }
            return store.markLatest(List.of(results));
        }
    }
}
