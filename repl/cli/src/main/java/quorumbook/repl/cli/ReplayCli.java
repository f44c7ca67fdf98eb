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
import quorumbook.labs.legacy.StoredHistories;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.command.Verdicts;
import quorumbook.repl.cli.terminal.PlainScreen;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.course.CourseFolder;
import quorumbook.repl.file.Places;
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

/** The command {@code replay}: judges a graded attempt again, for an appeal or after a check was corrected. */
@Command(
        name = "replay",
        description = "Judge a graded attempt again, from its receipt.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Exit codes: 0 the same verdicts, 1 different verdicts, 2 the receipt is unusable",
            "or was changed, 3 wrong usage, 4 Quorumbook failed."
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
        Optional<Report> report = run ? runAgain(stored, content, screen) : judgeStoredHistory(stored, lab.get());
        if (report.isEmpty()) {
            String why = stored.result().trouble().orElse("the attempt came to no check");
            screen.show(Page.of(
                    Span.warning("Nothing was kept that could be judged: " + why + (why.endsWith(".") ? "" : "."))));
            return UNUSABLE_RECEIPT;
        }
        Page.Builder page = Page.builder().page(Verdicts.claims(report.get())).gap();
        Optional<String> trouble = stored.result().trouble();
        if (!run && trouble.isPresent()) {
            screen.show(page.line(Span.warning("This was seen, but it counts for nothing: " + trouble.get()))
                    .build());
            return UNUSABLE_RECEIPT;
        }
        List<String> changes = Replay.changes(stored.result(), report.get());
        page.line(Span.faint(stored.result().learner() + ", " + stored.result().exercise() + ", seed "
                + stored.result().seed() + ", judged first by "
                + stored.result().engine().version() + " at "
                + stored.result().gradedAt().truncatedTo(ChronoUnit.SECONDS)));
        if (content.customFolder().isPresent()
                && !course.equals(content.customFolder().map(CourseFolder::digest))) {
            page.line(Span.warning("The course has changed since then."));
        }
        changes.forEach(change -> page.line(Span.bad(change)));
        screen.show(
                page.line(changes.isEmpty() ? Span.good("The same verdicts.") : Span.bad("Other verdicts than before."))
                        .build());
        return changes.isEmpty() ? 0 : DIFFERENT_VERDICTS;
    }

    private static Optional<Report> judgeStoredHistory(Receipt stored, Lab lab) throws IOException {
        return stored.history().isEmpty()
                ? Optional.empty()
                : Optional.of(StoredHistories.judge(
                        lab, Receipt.readHistory(stored.history().get())));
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
