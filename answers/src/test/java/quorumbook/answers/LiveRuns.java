package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import quorumbook.labs.cluster.RuntimeChoice;
import quorumbook.repl.file.Places;
import quorumbook.repl.grading.prove.LiveProof;
import quorumbook.repl.grading.run.Jobs;
import quorumbook.repl.proof.Answer;
import quorumbook.repl.proof.ProofResult;
import quorumbook.repl.runtime.AppContext;
import quorumbook.repl.runtime.LearnerArchive;
import quorumbook.repl.runtime.ToolsArchive;

/** Runs answers for a test, as {@code ./quorumbook prove} does. {@code -Dbenches=N} sets the number of jobs. */
final class LiveRuns {
    /** For fewer, building the class-data archives takes longer than it saves. */
    private static final int ANSWERS_WORTH_ARCHIVES = 10;

    private static boolean haveArchives;

    private LiveRuns() {}

    /** Runs all answers first, since they run in parallel, and then returns one test for each. */
    static Stream<DynamicTest> tests(String runtime, List<Answer> answers) throws IOException, InterruptedException {
        if (answers.isEmpty()) {
            return Stream.empty();
        }
        Optional<String> missing = Runtimes.missing(runtime);
        if (missing.isPresent()) {
            return Stream.of(Runtimes.cannotRun(runtime, missing.get()));
        }
        Map<Answer, ProofResult> results = new HashMap<>();
        run(runtime, answers, result -> results.put(result.answer(), result));
        return answers.stream()
                .map(answer -> dynamicTest(
                        answer.id() + " " + answer.expectation().describe(),
                        () -> assertAsDeclared(Objects.requireNonNull(results.get(answer)))));
    }

    static void assertAsDeclared(ProofResult result) {
        assumeFalse(
                result.status() == ProofResult.Status.UNKNOWN
                        && result.answer().lab().comparesTimings(),
                () -> "the machine is too noisy for " + result.answer().id() + ": " + result.detail());
        assertThat(result.status())
                .as("%s: %s", result.answer().id(), result.detail())
                .isEqualTo(ProofResult.Status.AS_DECLARED);
    }

    static void run(String runtime, List<Answer> answers, Consumer<ProofResult> listener)
            throws IOException, InterruptedException {
        if (answers.size() >= ANSWERS_WORTH_ARCHIVES) {
            buildLearnerArchives();
        }
        try (AppContext app = AppContext.begin(Places.ofThisUser(), RuntimeChoice.of(runtime))) {
            new LiveProof(app, Answers.BOOK, Integer.getInteger("benches", Jobs.forThisMachine()), 0)
                    .run(answers, live -> {
                        ProofResult result = Answers.RECORDINGS.compare(live);
                        System.out.printf(
                                "%-10s  %-75s  %5.1f s  %s %s%n",
                                runtime,
                                result.answer().id(),
                                result.run()
                                        .map(run -> run.duration().toMillis() / 1e3)
                                        .orElse(0.0),
                                result.status(),
                                result.isAsDeclared() ? result.detail() : "");
                        listener.accept(result);
                    });
        }
    }

    /** The launcher builds these class-data archives in the background. Tests have no launcher. */
    private static synchronized void buildLearnerArchives() throws IOException {
        if (!haveArchives) {
            haveArchives = true;
            LearnerArchive.fromLauncher().orElseThrow().create();
            ToolsArchive.create(Answers.HOME);
        }
    }
}
