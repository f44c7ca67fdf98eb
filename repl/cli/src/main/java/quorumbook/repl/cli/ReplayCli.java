package quorumbook.repl.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import quorumbook.labs.ExtendedCheck;
import quorumbook.labs.Lab;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.Exercise;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.command.Verdicts;
import quorumbook.repl.cli.terminal.PlainScreen;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.course.CourseFolder;
import quorumbook.repl.file.Places;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.CheckResult;
import quorumbook.repl.grading.run.GradingTask;
import quorumbook.repl.grading.run.Limits;
import quorumbook.repl.grading.run.Replay;
import quorumbook.repl.grading.run.SubmissionRunner;
import quorumbook.repl.grading.store.Receipt;
import quorumbook.repl.grading.store.StoreException;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;
import quorumbook.repl.runtime.AppContext;

/** The command {@code replay}: judges a graded attempt again for an appeal, or shows its verdicts if the checks have changed. */
@Command(
        name = "replay",
        description = "Judge a graded attempt again, from its receipt.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "If the checks have changed since, the stored verdicts are shown.",
            "",
            "Exit codes: 0 the same or the stored verdicts, 1 different verdicts, 2 the",
            "receipt is unusable or was changed, 3 wrong usage, 4 Quorumbook failed."
        })
final class ReplayCli implements Callable<Integer> {
    private static final int DIFFERENT_VERDICTS = 1;
    private static final int UNUSABLE_RECEIPT = 2;

    @Parameters(paramLabel = "RECEIPT", description = "The folder of the attempt, or its receipt.json.")
    private Path receipt = Path.of("");

    @Option(
            names = "--run",
            description = "Run the submission again with the same seed, instead of judging its recorded history.")
    private boolean run;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private final SandboxOption sandbox = new SandboxOption();

    @Mixin
    private final RuntimeOption runtime = new RuntimeOption();

    @Override
    public Integer call() throws Exception {
        Screen screen = PlainScreen.ofStandardStreams();
        if (!Files.exists(receipt)) {
            throw Usage.wrong(spec, "There is no " + receipt + ".");
        }
        Receipt stored;
        try {
            stored = Receipt.read(receipt);
        } catch (StoreException e) {
            screen.show(Page.of(Span.bad(String.valueOf(e.getMessage()))));
            return UNUSABLE_RECEIPT;
        }
        return compare(stored, screen);
    }

    private int compare(Receipt stored, Screen screen) throws Exception {
        CourseContent content = Quorumbook.loadCourse(spec);
        Optional<Lab> lab = content.lab(LessonId.of(stored.result().exercise()));
        Optional<String> course = stored.result().engine().course();
        if (lab.isEmpty()) {
            throw Usage.wrong(
                    spec,
                    "This version has no exercise " + stored.result().exercise()
                            + (course.isPresent()
                                    ? ". It was graded with a course; name that with --course DIR."
                                    : "."));
        }
        return run
                ? compareWithNewRun(stored, content, screen)
                : compareWithHistory(stored, lab.get(), content, screen);
    }

    private int compareWithNewRun(Receipt stored, CourseContent content, Screen screen) throws InterruptedException {
        Optional<Report> report = runAgain(stored, content, screen);
        return report.isEmpty()
                ? showNothingToJudge(stored.result(), screen)
                : showComparison(stored.result(), report.get(), content, screen);
    }

    private static int compareWithHistory(Receipt stored, Lab lab, CourseContent content, Screen screen)
            throws IOException {
        AttemptResult result = stored.result();
        if (stored.history().isEmpty()) {
            return showNothingToJudge(result, screen);
        }
        History history = Receipt.readHistory(stored.history().get());
        boolean isOtherRevision =
                lab instanceof Exercise exercise && exercise.revision() != Exercise.revisionOf(history);
        if (isOtherRevision) {
            return result.trouble().isPresent()
                    ? showNothingToJudge(result, screen)
                    : showStoredVerdicts(result, content, screen);
        }
        Report report = Report.of(lab, history);
        if (result.trouble().isPresent()) {
            screen.show(Page.builder()
                    .page(Verdicts.claims(report))
                    .gap()
                    .line(Span.warning("This was seen, but it counts for nothing: "
                            + result.trouble().get()))
                    .build());
            return UNUSABLE_RECEIPT;
        }
        // A check reads nothing but the history, and the checksums show that the history is unchanged. So if
        // another release or course judged it differently, the check has changed.
        boolean isOtherCode = isOtherRelease(result) || isOtherCourse(result, content);
        return isOtherCode && !Replay.changes(result, report).isEmpty()
                ? showStoredVerdicts(result, content, screen)
                : showComparison(result, report, content, screen);
    }

    private static int showNothingToJudge(AttemptResult result, Screen screen) {
        String why = result.trouble().orElse("the attempt came to no check");
        screen.show(Page.of(
                Span.warning("Nothing was kept that could be judged: " + why + (why.endsWith(".") ? "" : "."))));
        return UNUSABLE_RECEIPT;
    }

    private static int showComparison(AttemptResult result, Report report, CourseContent content, Screen screen) {
        Page.Builder page = Page.builder().page(Verdicts.claims(report)).gap().page(origin(result, content));
        List<String> changes = Replay.changes(result, report);
        if (!changes.isEmpty() && isOtherRelease(result)) {
            page.line(Span.warning("Another release judged it first, so the checks may have changed since then."));
        }
        changes.forEach(change -> page.line(Span.bad(change)));
        screen.show(
                page.line(changes.isEmpty() ? Span.good("The same verdicts.") : Span.bad("Other verdicts than before."))
                        .build());
        return changes.isEmpty() ? 0 : DIFFERENT_VERDICTS;
    }

    private static int showStoredVerdicts(AttemptResult result, CourseContent content, Screen screen) {
        Page.Builder page = Page.builder();
        for (CheckResult check : result.checks()) {
            page.page(Verdicts.stored(check.id(), check.claim(), verdict(check)));
        }
        screen.show(page.gap()
                .page(origin(result, content))
                .line(Span.warning("The checks have changed since then, so these are the stored verdicts."))
                .line(Span.good("The receipt matches its checksums."))
                .line(Span.plain("To run the submission again with today's checks, add --run."))
                .build());
        return 0;
    }

    private static Verdict verdict(CheckResult check) {
        return switch (check.verdict()) {
            case PASS -> new Verdict.Pass(check.why());
            case FAIL -> new Verdict.Fail(check.expected(), check.actual(), check.see(), check.events());
            case UNKNOWN -> new Verdict.Unknown(check.why(), check.see());
            case SKIPPED -> new Verdict.Skipped(check.why());
        };
    }

    private static Page origin(AttemptResult result, CourseContent content) {
        Page.Builder page = Page.builder()
                .line(Span.faint(result.learner() + ", " + result.exercise() + ", seed " + result.seed()
                        + ", judged first by " + result.engine().version() + " at "
                        + result.gradedAt().truncatedTo(ChronoUnit.SECONDS)));
        if (isOtherCourse(result, content)) {
            page.line(Span.warning("The course has changed since then."));
        }
        return page.build();
    }

    private static boolean isOtherRelease(AttemptResult result) {
        return !result.engine().version().equals(Version.ofQuorumbook());
    }

    private static boolean isOtherCourse(AttemptResult result, CourseContent content) {
        return content.customFolder().isPresent()
                && !result.engine().course().equals(content.customFolder().map(CourseFolder::digest));
    }

    private Optional<Report> runAgain(Receipt stored, CourseContent content, Screen screen)
            throws InterruptedException {
        if (stored.submission().isEmpty()) {
            return Optional.empty();
        }
        Places folders = Places.ofThisUser();
        LessonId exercise = LessonId.of(stored.result().exercise());
        try (AppContext app = AppContext.begin(folders, runtime.choice())) {
            app.removeLeftovers(screen);
            app.pullImages(content.lab(exercise).stream(), screen);
            sandbox.require(app, screen);
            return Optional.of(runAgain(stored, exercise, app, content, screen));
        }
    }

    private Report runAgain(Receipt stored, LessonId exercise, AppContext app, CourseContent content, Screen screen)
            throws InterruptedException {
        try (SubmissionRunner runner =
                new SubmissionRunner(app, content, sandbox.interpreters(app), Limits.of(stored))) {
            screen.busy(
                    "starting " + content.lab(exercise).orElseThrow().cluster().describe());
            GradingTask task = GradingTask.of(
                            "",
                            exercise,
                            stored.submission().get(),
                            stored.result().seed())
                    .withExtended(stored.result().check(ExtendedCheck.ID).isPresent());
            Report report = runner.givingPoints(stored.result().hasShares())
                    .runOnce(task)
                    .report();
            screen.idle();
            return report;
        }
    }
}
