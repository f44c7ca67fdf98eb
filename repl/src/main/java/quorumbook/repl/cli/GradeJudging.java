package quorumbook.repl.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import quorumbook.repl.cli.terminal.ProgressScreen;
import quorumbook.repl.grading.queue.GraderVersion;
import quorumbook.repl.grading.queue.coordinator.PendingJobs;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.run.Grading;
import quorumbook.repl.grading.run.Jobs;
import quorumbook.repl.grading.run.Limits;
import quorumbook.repl.grading.run.Paper;
import quorumbook.repl.grading.run.Results;
import quorumbook.repl.grading.run.RetryingGrader;
import quorumbook.repl.grading.run.Roll;
import quorumbook.repl.grading.run.Spent;
import quorumbook.repl.grading.run.StoreLedger;
import quorumbook.repl.grading.run.WorkList;
import quorumbook.repl.runtime.Program;

/**
 * The part of {@code grade} that gives each submission its receipt, on this machine or through a queue. Both return empty
 * after Ctrl-C.
 */
record GradeJudging(Program program, StoreLedger ledger, Results results, Path out, ProgressScreen screen) {
    /** So many submissions are worth the minute of a processor that class-data archives take. */
    static final int MANY = 50;

    private static final String NOTING = "noting what was not handed in";

    /** @param standstill why there are others that could not be judged, if no servers could be had any more */
    record Judged(List<AttemptResult> results, Spent spent, Optional<String> standstill) {
        /** The store must take the latest version's result for the last one, in whichever order the versions were judged. */
        Judged without(List<Paper> replaced) {
            Set<List<String>> versions = replaced.stream()
                    .map(paper -> List.of(paper.learner(), paper.exercise().toString(), paper.sha256()))
                    .collect(Collectors.toSet());
            return new Judged(
                    results.stream()
                            .filter(each ->
                                    !versions.contains(List.of(each.learner(), each.exercise(), each.submitted())))
                            .toList(),
                    spent,
                    standstill);
        }
    }

    Optional<Judged> here(Roll roll, SandboxOption sandbox, Optional<Integer> jobs)
            throws IOException, InterruptedException {
        List<AttemptResult> all = keepUnjudged(roll);
        int papers = roll.papers().size();
        program.pullImages(
                roll.papers().stream().flatMap(paper -> ledger.book().lab(paper.exercise()).stream()), screen);
        if (papers >= MANY) {
            program.chosen().backend().warmUp(program.run());
        }
        Limits limits = Limits.usual().withWhole(ledger.timeLimit());
        Jobs sideBySide = jobs.map(asked -> Jobs.asked(asked, papers)).orElseGet(() -> Jobs.usual(papers));
        Grading grading = new Grading(
                ledger,
                results,
                () -> sandbox.runner(program, ledger.book(), limits, sideBySide),
                RetryingGrader.timeoutFor(limits.whole()),
                new GradeProgress(screen));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(grading), "quorumbook-stopping"));
        all.addAll(grading.grade(roll.papers(), sideBySide.all(), WorkList.Shapes.of(ledger.book(), sideBySide)));
        return grading.wasStopped()
                ? Optional.empty()
                : Optional.of(new Judged(all, grading.spent(), grading.standstill()));
    }

    private void stop(Grading grading) {
        if (grading.stop()) {
            GradeProgress.stopped(screen, out);
        }
    }

    /** @param course the folder that {@code --course} names */
    Optional<Judged> byWorkers(Roll roll, QueueOption.Target target, Optional<Path> course)
            throws IOException, InterruptedException {
        List<AttemptResult> all = keepUnjudged(roll);
        GraderVersion version = GraderVersion.of(Version.own(), ledger.book());
        PendingJobs pending = new PendingJobs(roll.papers(), ledger, results, version, Clock.systemUTC());
        if (!new QueueGrading(target, program, version, out, course, screen).judge(pending)) {
            return Optional.empty();
        }
        all.addAll(pending.results());
        return Optional.of(new Judged(all, pending.spent(), Optional.empty()));
    }

    private List<AttemptResult> keepUnjudged(Roll roll) throws IOException {
        if (!roll.unjudged().isEmpty()) {
            screen.busy(NOTING);
        }
        return new ArrayList<>(StepProgress.during(screen, NOTING, step -> ledger.keepUnjudged(roll.unjudged(), step)));
    }
}
