package quorumbook.repl.grading.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quorumbook.labs.Lab;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.History;
import quorumbook.labs.zookeeper.tree.Tree;

class DisagreementTest {
    /** The first check of the exercise, root-was-kept, has that verdict, and the others have the second. */
    private static Report report(String first, String others) {
        Lab lab = new Tree();
        Map<String, Verdict> verdicts =
                Map.of("pass", Verdict.pass(""), "fail", Verdict.fail("", "", ""), "unknown", Verdict.unknown("", ""));
        return new Report(
                lab.id(),
                1,
                IntStream.range(0, lab.checks().size())
                        .mapToObj(index ->
                                new Report.Judged(lab.checks().get(index), verdicts.get(index == 0 ? first : others)))
                        .toList(),
                new History(lab.given(1), List.of()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "// /check: passed                        | pass    | pass    |",
                "// /check: passed                        | pass    | fail    | LOST_PASS",
                "// /check: passed                        | pass    | unknown |",
                "// /check: failed                        | pass    | pass    | BETTER",
                "// /check: failed                        | pass    | fail    |",
                "// /check: failed root-was-kept          | pass    | fail    | BETTER",
                "// /check: failed x; passed root-was-kept | fail    | fail    | WORSE",
                "// /check: failed x; passed root-was-kept | unknown | fail    |",
                "zk ls /                                  | pass    | fail    |"
            })
    void onlyAVerdictThatContradictsTheLastLineDisagrees(
            String line, String first, String others, Disagreement expected) {
        assertThat(Disagreement.of(line, report(first, others))).isEqualTo(Optional.ofNullable(expected));
    }

    @Test
    void theFirstFailedLineIsNamedOnlyIfTheVerdictsDiffer() {
        RunEvidence evidence = new RunEvidence(
                report("pass", "fail"),
                "",
                new TreeMap<>(Map.of(3, "zk set /a 1", 7, "zk set /b 2")),
                List.of(),
                List.of(),
                Duration.ZERO,
                StageTimes.empty(),
                Map.of());

        assertThat(Disagreement.firstFailure("// /check: passed\n", evidence))
                .get()
                .asString()
                .endsWith(": zk set /a 1");
        assertThat(Disagreement.firstFailure("", evidence)).isEmpty();
    }
}
