package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import quorumbook.answers.FlakeTable.Row;
import quorumbook.labs.Report;
import quorumbook.labs.cluster.Backends;
import quorumbook.labs.cluster.RuntimeChoice;
import quorumbook.labs.history.HistoryFile;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.repl.attempt.Submission;
import quorumbook.repl.proof.Answer;
import quorumbook.repl.proof.AnswerRun;
import quorumbook.repl.proof.ProofResult;

/**
 * Repeats the live proof, with other values for the right answers each time: {@code mvn verify -Dtest=none -Dit.test=FlakeHunt -Dtimes=3}.
 * A verdict that differs fails the test after the last run. {@code -Dgo.on=true} resumes an interrupted hunt, and
 * {@code -Druntime=containers} uses one runtime only.
 *
 * <p>{@code -Dburners=2} keeps two processors busy meanwhile. A verdict may then be unknown, but still not wrong.
 */
class FlakeHunt {
    private static final Path TARGET = Answers.FOLDER.resolve("target");
    private static final Path TABLE = TARGET.resolve("flake-hunt.md");
    private static final int TIMES = Integer.getInteger("times", 3);
    private static final int BURNERS = Integer.getInteger("burners", 0);

    /** One for each load, so that a resumed hunt does not mix results from different loads. */
    private static final Path JOURNAL =
            TARGET.resolve("flake-hunt" + (BURNERS > 0 ? "-burners-" + BURNERS : "") + ".jsonl");

    @Test
    void noVerdictDiffersFromRunToRun() throws Exception {
        List<String> runtimes = runtimes();
        Assumptions.assumeFalse(runtimes.isEmpty(), "SKIPPED: no servers can run here");
        FlakeJournal journal =
                Boolean.getBoolean("go.on") ? FlakeJournal.goingOn(JOURNAL) : FlakeJournal.begun(JOURNAL);
        try (Burners burning = Burners.start(BURNERS)) {
            for (int run = 1; run <= TIMES; run++) {
                for (String runtime : runtimes) {
                    prove(run, runtime, journal);
                }
                System.out.println(table(journal).line(run));
            }
            assertThat(burning.processes()).as("what kept processors busy").allMatch(Process::isAlive);
        }
        assertThat(table(journal).firstFlake()).as("%s has the table", TABLE).isEmpty();
    }

    /** A runtime that is asked for by name must be there: a skipped hunt would look like one that found nothing. */
    private static List<String> runtimes() {
        RuntimeChoice choice = RuntimeChoice.of(System.getProperty("runtime", RuntimeChoice.AUTO.word()));
        if (choice != RuntimeChoice.AUTO) {
            return List.of(Backends.choose(choice).backend().name());
        }
        return Runtimes.ALL.stream()
                .filter(runtime -> Runtimes.missing(runtime).isEmpty())
                .toList();
    }

    private static FlakeTable table(FlakeJournal journal) {
        return new FlakeTable(TIMES, BURNERS, journal.rows());
    }

    private static void prove(int run, String runtime, FlakeJournal journal) throws IOException, InterruptedException {
        List<Answer> answers = Answers.selectedLabs().stream()
                .flatMap(lab -> Answers.selected(lab).stream())
                .filter(answer -> !journal.has(run, runtime, answer.exercise().toString(), answer.name()))
                .map(answer -> hasFixedValues(answer)
                        ? answer
                        : Answers.changed(answer, answer.seed() + run - 1, answer.expectation()))
                .toList();
        LiveRuns.run(runtime, answers, result -> {
            try {
                journal.add(row(run, runtime, result));
                AtomicFiles.write(TABLE, table(journal).markdown());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static boolean hasFixedValues(Answer answer) {
        return !answer.isRight()
                || Submission.answeredSeed(answer.lab(), answer.text()).isPresent();
    }

    private static Row row(int run, String runtime, ProofResult result) throws IOException {
        Answer answer = result.answer();
        boolean excused = (BURNERS > 0 || result.answer().lab().comparesTimings())
                && result.status() == ProofResult.Status.UNKNOWN;
        String verdict = result.run()
                .map(live -> Report.of(answer.lab(), live.history()).outcome().name())
                .orElse("error")
                .toLowerCase(Locale.ROOT);
        return new Row(
                run,
                runtime,
                answer.exercise().toString(),
                answer.name(),
                result.run().map(AnswerRun::duration).orElse(Duration.ZERO),
                result.isAsDeclared() && !result.detail().isEmpty() ? verdict + ", at the second try" : verdict,
                result.isAsDeclared() || excused
                        ? Optional.empty()
                        : Optional.of(result.detail() + keepHistory(run, result)));
    }

    /** Returns a sentence that says where it is; nothing if the run left no history. */
    private static String keepHistory(int run, ProofResult result) throws IOException {
        if (result.run().isEmpty()) {
            return "";
        }
        AnswerRun live = result.run().get();
        Path file =
                TARGET.resolve("flakes/%s.%s-%d.jsonl".formatted(result.answer().id(), live.runtime(), run));
        AtomicFiles.write(file, HistoryFile.text(result.answer().exercise().toString(), live.history()));
        return "\n\nThe history is in " + file;
    }
}
