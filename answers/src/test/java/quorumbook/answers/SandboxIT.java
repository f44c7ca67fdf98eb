package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import quorumbook.labs.Lab;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict.Outcome;
import quorumbook.labs.cluster.HandInstalled;
import quorumbook.repl.grading.prove.LiveProof;
import quorumbook.repl.grading.run.GradingTask;
import quorumbook.repl.grading.run.RunEvidence;
import quorumbook.repl.proof.Answer;

/**
 * What is right outside the sandbox is right in it, and what is wrong is wrong: of each exercise one answer of each kind. Where
 * the answer is files, which take another way here, all that are right and one that is wrong for each check.
 */
@Tag("proof")
class SandboxIT {
    private static Optional<SandboxBench> bench = Optional.empty();

    @TestFactory
    Stream<DynamicTest> exercises() {
        Optional<String> missing = Sandboxes.missing();
        if (missing.isPresent()) {
            return Stream.of(Runtimes.cannotRun(Runtimes.CONTAINERS, missing.get()));
        }
        return Answers.selectedLabs().stream().flatMap(lab -> Stream.concat(proof(lab), doubt(lab)));
    }

    private static Stream<DynamicTest> proof(Lab lab) {
        return answers(lab).stream().map(each -> dynamicTest(lab.id() + " " + each.name(), () -> prove(lab, each)));
    }

    private static List<Answer> answers(Lab lab) {
        List<Answer> all = Answers.selected(lab).stream()
                .filter(each -> !each.failsOnlyExtended())
                .toList();
        List<Answer> right = all.stream().filter(Answer::isRight).toList();
        Map<String, Answer> wrong = new LinkedHashMap<>();
        all.forEach(each -> each.caughtBy().ifPresent(check -> wrong.putIfAbsent(check, each)));
        boolean isFiles = lab.cluster() instanceof HandInstalled;
        // The answer with Curator needs libraries, and a forward reference, in the sandbox's JRE.
        return Stream.concat(
                        right.stream()
                                .filter(each -> isFiles
                                        || each.equals(right.get(right.size() - 1))
                                        || each.name().contains("curator")),
                        wrong.values().stream().limit(isFiles ? wrong.size() : 1))
                .toList();
    }

    /** Right, but for a line in a server's configuration of which nobody here knows whether it does harm. */
    private static Stream<DynamicTest> doubt(Lab lab) {
        if (!(lab.cluster() instanceof HandInstalled)) {
            return Stream.empty();
        }
        return Answers.selected(lab).stream()
                .filter(Answer::isRight)
                .limit(1)
                .map(right -> dynamicTest(lab.id() + " with a line that nobody knows", () -> leave(right)));
    }

    private static void leave(Answer right) throws InterruptedException {
        String line =
                "Files.writeString(Path.of(given(\"folder\"), \"zk2/zoo.cfg\"), \"fsync.warningthresholdms=9\\n\", "
                        + "StandardOpenOption.APPEND);";
        Report report = examine(GradingTask.of("", right.exercise(), right.text() + "\n" + line + "\n", right.seed()))
                .report();
        assertThat(report.outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(report.judged().toString()).contains("zk2/zoo.cfg says fsync.warningthresholdms", "--trust");
    }

    private static void prove(Lab lab, Answer submission) throws InterruptedException {
        long begun = System.nanoTime();
        RunEvidence evidence = examine(LiveProof.task(submission));
        System.out.printf(
                "sandbox  %-26s  %-50s  %-7s  %5.1f s%n",
                lab.id(), submission.name(), evidence.report().outcome(), (System.nanoTime() - begun) / 1e9);
        String told = "seed " + evidence.report().seed() + " " + evidence.limits() + "\n" + evidence.transcript() + "\n"
                + evidence.report().judged();
        assertThat(evidence.limits()).as(told).isEmpty();
        assumeFalse(
                lab.comparesTimings() && evidence.report().outcome() == Outcome.UNKNOWN,
                "the machine is too noisy: " + told);
        assertThat(evidence.report().outcome()).as(told).isEqualTo(submission.isRight() ? Outcome.PASS : Outcome.FAIL);
    }

    private static RunEvidence examine(GradingTask task) throws InterruptedException {
        if (bench.isEmpty()) {
            bench = Optional.of(SandboxBench.begin());
        }
        return bench.get().runner().runOnce(task);
    }

    @AfterAll
    static void end() {
        bench.ifPresent(SandboxBench::close);
    }
}
