package quorumbook.repl.cli;

import java.io.File;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.labs.kit.Message;
import quorumbook.lessons.LessonId;
import quorumbook.lessons.text.LimitedInput;
import quorumbook.lessons.text.NotTextException;
import quorumbook.repl.attempt.LearnerFiles;
import quorumbook.repl.attempt.Submission;
import quorumbook.repl.attempt.command.Measurements;
import quorumbook.repl.attempt.command.SearchFeedback;
import quorumbook.repl.attempt.command.Verdicts;
import quorumbook.repl.cli.terminal.PlainScreen;
import quorumbook.repl.cli.terminal.StandardInput;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.file.Places;
import quorumbook.repl.file.SavedText;
import quorumbook.repl.grading.run.Disagreement;
import quorumbook.repl.grading.run.GradingTask;
import quorumbook.repl.grading.run.RunEvidence;
import quorumbook.repl.grading.run.SubmissionRunner;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.ide.CheckResults;
import quorumbook.repl.ide.FailedCaseCache;
import quorumbook.repl.ide.IdeProject;
import quorumbook.repl.input.SolutionFiles;
import quorumbook.repl.input.SubmissionText;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.failure.FailurePage;
import quorumbook.repl.page.failure.SourceFile;
import quorumbook.repl.runtime.AppContext;
import quorumbook.repl.workbook.GraderWarnings;
import quorumbook.repl.workbook.IdePasses;
import quorumbook.repl.workbook.Journal;

/** The command {@code check}: runs one submission on a fresh cluster and judges the result. */
@Command(
        name = "check",
        customSynopsis = "quorumbook check [OPTIONS] [EXERCISE] [FILE]",
        description = "Run a submission on a fresh cluster and judge it.",
        mixinStandardHelpOptions = true,
        footer = {"", "Exit codes: 0 pass, 1 fail, 2 unknown, 3 wrong usage, 4 Quorumbook failed."})
final class CheckCli implements Callable<Integer> {
    @Parameters(
            index = "0",
            paramLabel = "EXERCISE",
            completionCandidates = Exercises.Names.class,
            description = "Such as zookeeper/tree, or tree. Leave it out if the first line or the name of FILE has it.")
    private String exercise = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE",
            description =
                    "The submission, a .java file or a .jsh file as /save writes it; standard input if there is none.")
    private Optional<Path> file = Optional.empty();

    @Option(names = "--seed", paramLabel = "N", description = "Draw the names and values from this seed.")
    private Optional<Long> seed = Optional.empty();

    @Option(
            names = "--extended",
            description =
                    "After a pass, also try faults that the task does not require. The exit code covers both checks.")
    private boolean extended;

    @Option(
            names = "--results",
            paramLabel = "FILE",
            description = "Also write each check's verdict to this properties file.")
    private Optional<Path> results = Optional.empty();

    @Option(
            names = "--page",
            paramLabel = "FILE",
            description = "If a program fails, write the failing case to this HTML file, to step through in a browser.")
    private Optional<Path> page = Optional.empty();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private final RuntimeOption runtime = new RuntimeOption();

    @Mixin
    private final ClassPathOption classPath = new ClassPathOption();

    @Override
    public Integer call() throws Exception {
        CourseContent content = Quorumbook.loadCourse(spec);
        try (Translator.Scope ignored = content.translator().selectForThread()) {
            return check(content);
        }
    }

    private int check(CourseContent content) throws Exception {
        Places folders = Places.ofThisUser();
        Screen screen = PlainScreen.ofStandardStreams();
        Optional<LessonId> namedExercise = Optional.empty();
        if (file.isEmpty() && firstArgumentIsFile(content)) {
            file = Optional.of(Usage.checked(spec, () -> SavedText.path(exercise)));
        } else {
            namedExercise = Optional.of(Exercises.named(exercise, content, spec));
        }
        classPath.apply(spec);
        if (file.isEmpty() && StandardInput.isTerminal()) {
            screen.stream(
                    Screen.Stream.ERR,
                    Message.of(
                            "{0}\n",
                            Message.of(
                                    "No file was named. Type the solution here, then Ctrl-D (on Windows, Ctrl-Z).")));
        }
        SubmissionText submission = submission();
        LessonId id = namedExercise.orElseGet(
                () -> Exercises.answeredBy(file.orElseThrow(), submission.text(), content, spec));
        submission.remarks().forEach(remark -> screen.stream(Screen.Stream.ERR, Message.of("{0}\n", remark)));
        try (AppContext app = AppContext.begin(folders, runtime.choice())) {
            app.removeLeftovers(screen);
            app.chosenRuntime().backend().disableBackgroundPulls();
            content.lab(id)
                    .ifPresent(lab ->
                            app.chosenRuntime().backend().pullRequired(lab.cluster(), lab.demands(), screen::busy));
            screen.idle();
            return runAndJudge(
                    app, content, id, SolutionFiles.submission(file.orElse(Path.of("-")), submission.text()), screen);
        }
    }

    private boolean firstArgumentIsFile(CourseContent content) {
        return content.syllabus().find(exercise).isEmpty() && (exercise.contains(".") || new File(exercise).isFile());
    }

    private int runAndJudge(AppContext app, CourseContent content, LessonId id, String submission, Screen screen)
            throws InterruptedException {
        long attemptSeed =
                seed.orElseGet(() -> Submission.answeredSeed(content.lab(id).orElseThrow(), submission)
                        .orElseGet(System::nanoTime));
        try (SubmissionRunner runner = SubmissionRunner.withoutSandbox(app, content)) {
            screen.busy(Message.of(
                    "starting {0}", content.lab(id).orElseThrow().cluster().describe()));
            file.ifPresent(runner::nameFile);
            runner.translateTranscript(content.translator());
            if (isRunByIdeTest()) {
                FailedCaseCache cache =
                        new FailedCaseCache(file.flatMap(IdeProject::containing).orElseThrow(), id);
                runner.followSearches(new SearchFeedback(
                        progressPage -> screen.stream(Screen.Stream.ERR, progressPage.translatedText() + "\n"),
                        screen::busy,
                        claim -> {},
                        cache.read(),
                        cache::write));
            }
            RunEvidence evidence = runner.runOnce(
                    GradingTask.of("", id, submission, attemptSeed).withExtended(extended));
            screen.idle();
            screen.stream(Screen.Stream.ERR, evidence.transcript());
            evidence.limits().forEach(limit -> screen.stream(Screen.Stream.ERR, Message.of("{0}\n", limit)));

            evidence.warnings(submission, content.lab(id).orElseThrow())
                    .forEach(note -> screen.stream(Screen.Stream.ERR, Message.of("{0}\n", note)));
            screen.show(Measurements.of(content.lab(id).orElseThrow(), evidence.report()));
            screen.show(Verdicts.result(evidence.report()));
            Stream.concat(
                            Disagreement.of(submission, evidence.report()).map(Disagreement::note).stream(),
                            Disagreement.firstFailure(submission, evidence).stream())
                    .forEach(note -> screen.stream(Screen.Stream.ERR, Message.of("{0}\n", note)));
            if (extended) {
                screen.show(Verdicts.whyNotExtended(content.lab(id).orElseThrow(), evidence.report()));
            }
            GraderWarnings.warning(content, id, submission)
                    .translatedText()
                    .lines()
                    .forEach(line -> screen.stream(Screen.Stream.ERR, line + "\n"));

            screen.show(Page.of(Span.faint(Message.of("seed {0}", attemptSeed))));
            writeFiles(evidence.report(), submission, screen);
            if (evidence.report().isSolved() && isRunByIdeTest()) {
                recordPass(content, id, attemptSeed, submission, screen);
            }
            return evidence.report().outcome().exitCode();
        }
    }

    private void writeFiles(Report report, String submission, Screen screen) {
        String name = file.map(each -> String.valueOf(each.getFileName())).orElse("");
        Optional<FailurePage> failure = page.flatMap(any -> FailurePage.of(report, SourceFile.of(name, submission)));
        Optional<Path> pageToWrite = page.filter(any -> failure.isPresent());
        Path target = Path.of("");
        try {
            if (pageToWrite.isPresent()) {
                target = pageToWrite.get();
                AtomicFiles.write(target, failure.orElseThrow().document());
                screen.show(Page.of(Span.plain(FailurePage.link(target))));
            } else if (page.isPresent() && report.outcome() == Verdict.Outcome.FAIL) {
                screen.show(
                        Page.of(Span.faint("No page was written, because this failure has no steps of a program.")));
            }
            if (results.isPresent()) {
                target = results.get();
                CheckResults.write(report, pageToWrite, target);
            }
        } catch (IOException e) {
            throw Usage.wrong(spec, Message.of("Cannot write {0} ({1}).", target, LearnerFiles.describeFailure(e)));
        }
    }

    /** Whether a test in a learner's IDE project started this command. The projects of all releases call it in the same way. */
    private boolean isRunByIdeTest() {
        return results.isPresent() && file.flatMap(IdeProject::containing).isPresent();
    }

    private static void recordPass(CourseContent content, LessonId id, long seed, String source, Screen screen) {
        Places defaultPlaces = Places.ofThisUser();
        Path journal = content.customFolder()
                .map(course -> defaultPlaces.forCourse(course.name()))
                .orElse(defaultPlaces)
                .journal();
        try {
            IdePasses.record(Journal.at(journal), content.lab(id).orElseThrow(), seed, source);
        } catch (IOException e) {
            screen.stream(
                    Screen.Stream.ERR,
                    Message.of(
                            "{0}\n",
                            Message.of(
                                    "Cannot write {0} ({1}).",
                                    journal.resolveSibling(""), LearnerFiles.describeFailure(e))));
        }
    }

    private SubmissionText submission() {
        String name = file.map(Path::toString).orElse("standard input");
        try {
            int limit = SavedText.MAX_SUBMISSION_BYTES;
            byte[] bytes =
                    file.isPresent() ? LimitedInput.read(file.get(), limit) : LimitedInput.read(System.in, limit);
            return SubmissionText.of(bytes, name);
        } catch (NotTextException e) {
            throw Usage.wrong(spec, Message.of("{0}.", e.problem(name, Message::of)));
        } catch (NoSuchFileException e) {
            throw Usage.wrong(spec, Message.of("There is no file {0}.", name));
        } catch (IOException e) {
            throw Usage.wrong(spec, Message.of("Cannot read {0} ({1}).", name, String.valueOf(e.getMessage())));
        }
    }
}
