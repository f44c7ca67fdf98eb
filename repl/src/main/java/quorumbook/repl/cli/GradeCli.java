package quorumbook.repl.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.lessons.LessonId;
import quorumbook.repl.classroom.room.ClassRecords;
import quorumbook.repl.cli.GradeJudging.Judged;
import quorumbook.repl.cli.terminal.ProgressScreen;
import quorumbook.repl.course.Book;
import quorumbook.repl.course.CourseFolder;
import quorumbook.repl.file.Places;
import quorumbook.repl.grading.gradebook.ClassGrades;
import quorumbook.repl.grading.intake.Earlier;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.intake.Intakes;
import quorumbook.repl.grading.intake.Learners;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.roster.Matching;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.run.Limits;
import quorumbook.repl.grading.run.Marks;
import quorumbook.repl.grading.run.Paper;
import quorumbook.repl.grading.run.Results;
import quorumbook.repl.grading.run.Roll;
import quorumbook.repl.grading.run.StoreLedger;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.term.Term;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;
import quorumbook.repl.runtime.Program;

/** Judges what a class has handed in, unattended, and keeps every verdict with what it rests on. */
@Command(
        name = "grade",
        description = "Judge the submissions of a class, unattended.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "A submission is a folder, a zip or a git checkout of one learner, with a",
            "file such as zookeeper/tree.jsh for each exercise. What is in --out already is",
            "not judged again: after Ctrl-C, a crash or a power cut, type the same command",
            "to go on. What could not be judged for trouble of ours is tried again by it.",
            "With another --time, --sandbox or --seed, all is judged anew. Pages and tables",
            "show all that was graded into --out, also exercise by exercise.",
            "",
            "Exit codes: 0 everything was judged, 2 points are open or a person must look,",
            "3 wrong usage, 4 trouble of the tool itself, such as servers that cannot be",
            "started, 130 stopped by Ctrl-C."
        })
final class GradeCli implements Callable<Integer> {
    static final int STOPPED = 130;

    private static final int MOST_REMARKS = 20;
    private static final int UNKNOWN = 2;

    @Parameters(
            arity = "1..*",
            paramLabel = "SUBMISSIONS",
            description = "Submissions, folders of them, or the download of a course site.")
    private List<Path> submissions = new ArrayList<>();

    @Option(names = "--one", description = "Each of SUBMISSIONS is one learner's, also where it looks like a class.")
    private boolean oneEach;

    @Option(names = "--dry-run", description = "Show who and what was found. Starts no server and writes nothing.")
    private boolean dryRun;

    @Option(
            names = "--exercise",
            split = ",",
            paramLabel = "EXERCISE",
            completionCandidates = Exercises.Names.class,
            description = "Only these exercises, such as zookeeper/tree; tree alone will do. Default: all.")
    private List<String> exercises = new ArrayList<>();

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description = "Judge so many side by side. Each has spare servers if there is memory for twice as many."
                    + " Default: one for each processor, as far as memory allows.")
    private Optional<Integer> jobs = Optional.empty();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "grades",
            description = "Where results go (default: grades).")
    private Path out = Path.of("grades");

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Draw names and values from this seed. Default: that of --out, else a new one.")
    private Optional<Long> seed = Optional.empty();

    @Option(
            names = "--time",
            paramLabel = "SECONDS",
            description = "How long one submission may run, after which it is ended and judged (default: 300).")
    private long seconds = Limits.usual().whole().toSeconds();

    @Mixin
    private final FormatOption formats = new FormatOption();

    @Option(names = "--rubric", paramLabel = "FILE", description = "Points per exercise and check. Default: 10 each.")
    private Optional<Path> rubric = Optional.empty();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private final SandboxOption sandbox = new SandboxOption();

    @Mixin
    private final RuntimeOption runtime = new RuntimeOption();

    @Mixin
    private final QueueOption queue = new QueueOption();

    @Mixin
    private final TermOption termOption = new TermOption();

    /** Everything that was given, read and checked before anything is written. */
    private record Plan(
            Book book,
            List<LessonId> wanted,
            List<String> named,
            Term term,
            Rubric rubric,
            Optional<Roster> roster,
            GradeInput input) {}

    @Override
    public Integer call() throws Exception {
        Quorumbook.course(spec).ifPresent(this::requireApartFromSubmissions);
        FormatOption.Chosen written = formats.chosen(spec);
        ProgressScreen screen = ProgressScreen.ofStandardStreams(System.getenv());
        Plan plan = StepProgress.during(screen, "reading the submissions", step -> plan(Quorumbook.book(spec)));
        Intakes intakes = plan.input().intakes();
        written.requireIds(
                plan.roster(), intakes.learners().stream().map(Intake::identity).toList(), spec);
        sandbox.word();
        if (seconds < 1 || jobs.filter(each -> each < 1).isPresent()) {
            throw Usage.wrong(spec, "--jobs and --time take numbers from 1 on.");
        }
        // Opening the store writes to it, so the teacher's files are checked first.
        List<String> problems = StepProgress.during(
                screen,
                "finding the students",
                step -> group(plan, Store.learners(out)).fileRemarks());
        Optional<QueueOption.Target> target = queue.target(screen);
        screen.show(TermOption.dueTimes(plan.term(), plan.named()));
        if (dryRun) {
            Optional<Matching> matching =
                    plan.input().people(List.of(), plan.roster()).matching();
            warn(monthsLate(plan), screen);
            warn(problems, screen);
            screen.show(DryRun.page(intakes, matching));
            return intakes.learners().stream().anyMatch(Intake::needsAPerson)
                            || matching.filter(each -> !each.unmatched().isEmpty())
                                    .isPresent()
                    ? UNKNOWN
                    : 0;
        }
        try (Store store = StepProgress.during(screen, "verifying the receipts", step -> Store.open(out, step));
                Program program = Program.begin(Places.ofThisUser(), runtime.choice())) {
            return grade(plan, written, store, program, target, screen);
        }
    }

    private Plan plan(Book book) throws IOException {
        Term term = Usage.checked(spec, () -> termOption.read(book));
        List<String> names = Usage.checked(spec, () -> termOption.exercises(term, exercises));
        List<LessonId> wanted = Exercises.named(names, book, spec);
        Optional<Roster> roster = formats.roster(spec);
        Rubric points = Exercises.rubric(rubric, book, spec);
        GradeInput input = input(wanted, book, roster);
        if (!termOption.toRelease(term).isEmpty() && input.classes().isEmpty()) {
            throw Usage.wrong(
                    spec,
                    "--release needs a classroom's folder of submissions, such as classroom/submissions. For a course site, hand out the learners' pages.");
        }
        termOption.requireLikelyDueTimes(term, input.intakes().learners(), spec);
        return new Plan(book, wanted, names.isEmpty() ? List.of() : Exercises.ids(wanted), term, points, roster, input);
    }

    private List<String> monthsLate(Plan plan) {
        return termOption.monthsLate(
                plan.term().assignments(), plan.input().intakes().learners());
    }

    private GradeClass group(Plan plan, Collection<String> earlier) {
        return Usage.checked(
                spec,
                () -> GradeClass.read(
                        out,
                        plan.input().people(earlier, plan.roster()),
                        plan.named(),
                        plan.term(),
                        plan.book(),
                        plan.rubric()));
    }

    private int grade(
            Plan plan,
            FormatOption.Chosen written,
            Store store,
            Program program,
            Optional<QueueOption.Target> target,
            ProgressScreen screen)
            throws IOException, InterruptedException {
        Book book = plan.book();
        List<Intake> intakes = plan.input().intakes().learners();
        List<AttemptResult> before = store.all();
        GradeClass group = StepProgress.during(screen, "recording the hand-ins", step -> record(plan, before, store));
        List<String> remarks = new ArrayList<>(monthsLate(plan));
        remarks.addAll(group.remarks(intakes));
        remarks.addAll(plan.input().intakes().allRemarks());
        remarks.addAll(store.remarks());
        warn(remarks, screen);
        program.sweep(screen);
        requireSandbox(target.isPresent(), program, screen);
        Results results = new Results(book, Engines.of(program, sandbox.word(), book), Clock.systemUTC());
        long runSeed = RunSeed.in(out, store, seed);
        List<Paper> replaced = group.replaced(intakes, runSeed, book);
        Roll roll = StepProgress.during(
                screen,
                "listing the work",
                step -> Roll.of(intakes, group.toGrade(plan.wanted(), intakes, out), runSeed, book, results)
                        .and(replaced));
        List<AttemptResult> handedIn =
                before.stream().filter(each -> !each.submitted().isEmpty()).toList();
        warn(roll.shared(handedIn), screen);
        remarks.addAll(roll.everShared(handedIn));
        Remarks kept = Remarks.keep(out, store, remarks, before, intakes);
        StoreLedger ledger = new StoreLedger(store, book, sandbox.word(), Duration.ofSeconds(seconds));
        GradeJudging judging = new GradeJudging(program, ledger, results, out, screen);
        Optional<Judged> all = target.isPresent()
                ? judging.byWorkers(roll, target.get(), Quorumbook.course(spec))
                : judging.here(roll, sandbox, jobs);
        return all.isPresent()
                ? finish(
                        plan,
                        all.get().without(replaced),
                        new GradeOutputs(out, store, book, written, plan.rubric(), group),
                        kept,
                        screen)
                : STOPPED;
    }

    private GradeClass record(Plan plan, List<AttemptResult> before, Store store) throws IOException {
        GradeClass group = group(
                plan, before.stream().map(AttemptResult::learner).distinct().toList());
        store.keep(Learners.FILE, plan.input().learners().json());
        group.record(plan.input().intakes().learners(), out, store);
        return group;
    }

    /** With a queue, no submission runs on this machine. */
    private void requireSandbox(boolean hasQueue, Program program, Screen screen) {
        if (!hasQueue) {
            sandbox.require(program, screen);
        } else if (sandbox.isGiven() || jobs.isPresent()) {
            screen.show(Page.of(
                    Span.warning("--trust, --sandbox and --jobs do not apply to workers. Each worker takes its own.")));
        }
    }

    /** A course is compiled and run without a sandbox, so no learner may be able to put a file into it. */
    private void requireApartFromSubmissions(Path course) {
        for (Path submission : submissions) {
            if (Files.exists(submission) && Files.exists(course) && CourseFolder.overlaps(course, submission)) {
                throw Usage.wrong(
                        spec,
                        "The course %s and the submissions in %s are inside one another. A course is never loaded from a submission; move one of them."
                                .formatted(course, submission));
            }
        }
    }

    /** All of them are kept in a file: a screen full of them hides those that matter. */
    private static void warn(List<String> remarks, Screen screen) {
        remarks.stream().limit(MOST_REMARKS).forEach(remark -> screen.show(Page.of(Span.warning(remark))));
        if (remarks.size() > MOST_REMARKS) {
            int more = remarks.size() - MOST_REMARKS;
            screen.show(
                    Page.of(Span.warning("There are " + more + " more remarks; " + Remarks.FILE + " has them all.")));
        }
    }

    private int finish(Plan plan, Judged all, GradeOutputs outputs, Remarks remarks, ProgressScreen screen)
            throws IOException {
        List<AttemptResult> latest = StepProgress.during(
                screen, "updating the index", step -> outputs.store().settle(all.results()));
        GradeOutputs.Written written = StepProgress.during(
                screen, "computing the points", step -> outputs.write(latest, remarks.lines(), step::next));
        warn(written.findings(), screen);
        Page.Writing page = GradeSummary.page(all, written, remarks.and(written.findings(), outputs.store()), out);
        Marks marks = new Marks(latest.stream()
                .filter(each -> outputs.group().people().owner(each.learner()).isPresent())
                .toList());
        screen.show(StepProgress.during(
                screen, "looking for newer submissions", step -> compareWithNow(marks, plan.book(), page)));
        if (all.standstill().isPresent()) {
            throw new ClusterException("Ended, since no servers could be had for several submissions in a row. What is "
                    + "judged is kept in " + out
                    + ". ./quorumbook doctor may tell what is wrong here; once it is mended, "
                    + "type the same command to go on from there. The reason: "
                    + all.standstill().get());
        }
        release(plan, written.grades(), outputs, screen);
        return written.wantsAPerson()
                        || plan.input().intakes().learners().stream().anyMatch(outputs.group()::hasUnreadable)
                ? UNKNOWN
                : 0;
    }

    private void release(Plan plan, ClassGrades grades, GradeOutputs outputs, ProgressScreen screen)
            throws IOException {
        for (ClassRecords classroom : plan.input().classes()) {
            GradeRelease release = new GradeRelease(
                    classroom, grades, outputs::translatableChecks, outputs::translatableLimits, outputs::stored);
            screen.show(StepProgress.during(
                    screen,
                    "preparing the feedback",
                    step -> release.release(plan.term(), termOption.toRelease(plan.term()))));
        }
    }

    /** Where the pages tell of something else than what is handed in by now. */
    private Page compareWithNow(Marks marks, Book book, Page.Writing page) throws IOException {
        try {
            List<Intake> now =
                    found(marks.exercises(), book, Optional.empty()).intakes().learners();
            marks.left(now).ifPresent(remark -> page.line(Span.plain(remark)));
            marks.overtaken(now).ifPresent(remark -> page.line(Span.warning(remark)));
        } catch (IllegalArgumentException e) {
            // All of them were taken away, and are judged all the same.
        }
        return page.done();
    }

    private GradeInput found(List<String> wanted, Book book, Optional<Roster> roster) throws IOException {
        List<String> known = Intakes.knownIn(book);
        Earlier earlier = new Earlier(Store.learners(out), Learners.in(out));
        Intakes found = oneEach
                ? Intakes.ofOneEach(submissions, wanted, known, earlier)
                : Intakes.of(submissions, wanted, known, earlier);
        return GradeInput.of(submissions, found, earlier, roster);
    }

    private GradeInput input(List<LessonId> wanted, Book book, Optional<Roster> roster) throws IOException {
        Path results = out.toAbsolutePath().normalize();
        if (submissions.stream()
                .anyMatch(each -> each.toAbsolutePath().normalize().equals(results))) {
            throw Usage.wrong(
                    spec, "Results cannot go to " + out + ", where submissions are. Name another folder with --out.");
        }
        try {
            GradeInput found = found(Exercises.ids(wanted), book, roster);
            if (found.intakes().learners().isEmpty()) {
                throw Usage.wrong(
                        spec,
                        "There is no submission in "
                                + submissions.stream().map(Path::toString).collect(Collectors.joining(", "))
                                + ". Give a folder that holds a folder or a zip of each learner, or such submissions.");
            }
            return found;
        } catch (IllegalArgumentException e) {
            throw Usage.wrong(spec, String.valueOf(e.getMessage()));
        }
    }
}
