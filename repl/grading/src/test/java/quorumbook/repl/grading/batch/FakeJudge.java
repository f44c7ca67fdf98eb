package quorumbook.repl.grading.batch;

import static quorumbook.repl.testing.Checkout.BOOK;

import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import quorumbook.repl.grading.report.Handmade;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.run.GradingTask;
import quorumbook.repl.grading.run.ReceiptResultStore;
import quorumbook.repl.grading.run.Results;
import quorumbook.repl.grading.run.StageTimes;
import quorumbook.repl.grading.store.RunRecord;
import quorumbook.repl.runtime.JavaLevelNotes;

/** In place of a trial, a submission "// N" passes N of five checks. A line that is a note on newer Java becomes its result's note. */
public record FakeJudge(ReceiptResultStore resultStore) implements GradeRun.Judge {
    @Override
    public Results prepare() {
        return new Results(BOOK, new Handmade("", "zookeeper/tree").done().engine(), Clock.systemUTC());
    }

    @Override
    public Optional<GradeRun.Judged> judge(List<GradingTask> papers, Results results) throws IOException {
        List<AttemptResult> all = new ArrayList<>();
        for (GradingTask task : papers) {
            Optional<AttemptResult> earlier =
                    resultStore.store().judged(task.learner(), task.exercise().toString(), task.sha256());
            if (earlier.isPresent()) {
                all.add(earlier.get());
                continue;
            }
            Handmade result = new Handmade(task.learner(), task.exercise().toString())
                    .submitted(task.sha256())
                    .seed(task.seed())
                    .attempt(UUID.randomUUID());
            int passes = Integer.parseInt(ServedClass.find("// (\\d)", task.text()));
            IntStream.range(0, passes).forEach(check -> result.pass("check-" + check));
            IntStream.range(passes, 5).forEach(check -> result.fail("check-" + check, "yes", "no"));
            task.text().lines().filter(JavaLevelNotes::isJavaLevelNote).forEach(result::limit);
            all.add(result.done());
            resultStore.storeRecord(task, RunRecord.withoutEvidence(result.done()));
        }
        return Optional.of(new GradeRun.Judged(all, StageTimes.empty(), Optional.empty()));
    }
}
