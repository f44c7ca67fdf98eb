package quorumbook.repl.workbook;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import quorumbook.labs.Lab;
import quorumbook.labs.LabId;
import quorumbook.labs.Report;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.history.History;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.Interpreters;
import quorumbook.repl.attempt.SessionHost;
import quorumbook.repl.classroom.learner.ClassroomLink;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.course.Experiments;
import quorumbook.repl.course.PracticeCluster;
import quorumbook.repl.page.MirroredScreen;
import quorumbook.repl.page.MutedScreen;
import quorumbook.repl.page.Screen;
import quorumbook.repl.runtime.AppContext;
import quorumbook.repl.runtime.Clusters;
import quorumbook.repl.workbook.program.LearnerProgram;
import quorumbook.repl.workbook.program.ProgramStore;

/** The state of a learner at the prompt: the lessons, the stored data, and the playground if one is running. */
public final class Workbook implements AutoCloseable {
    private static final AtomicInteger COUNT = new AtomicInteger();

    private final AppContext app;
    private final CourseContent content;
    private final MirroredScreen mirror;
    private final MutedScreen screen;
    private final SessionHost host;
    private final LearnerData data;
    private final LessonNavigator navigator;
    private Clock reviewClock = Clock.system(ZoneId.systemDefault());

    // Volatile, because the status line and the live page read it from their own threads.
    private volatile Optional<Playground> playground = Optional.empty();

    /**
     * Creates a workbook without opening a lesson.
     *
     * @param journal where progress is stored; empty to store nothing
     * @param seeds supplies the seed of each new attempt
     * @param clusters called on a background thread when a lesson needs servers
     */
    public Workbook(
            AppContext app,
            CourseContent content,
            Screen screen,
            Optional<Journal> journal,
            LongSupplier seeds,
            Supplier<Clusters> clusters) {
        this.app = app;
        this.content = content;
        this.mirror = new MirroredScreen(screen);
        this.screen = new MutedScreen(mirror);
        this.host = new SessionHost(clusters, Interpreters.of(app, this.screen), this.screen, content.answerWords());
        this.data = LearnerData.open(
                content, journal, app.run().folder().resolve("workbook-" + COUNT.incrementAndGet()), host);
        this.navigator = new LessonNavigator(content, host, data, seeds);
    }

    public static Workbook inMemory(AppContext app, CourseContent content, Screen screen, LongSupplier seeds) {
        return new Workbook(app, content, screen, Optional.empty(), seeds, app::clusters);
    }

    public CourseContent content() {
        return content;
    }

    public MutedScreen screen() {
        return screen;
    }

    /** Gives the live page a copy of what {@link #screen} shows. */
    public MirroredScreen mirror() {
        return mirror;
    }

    /** The host of the lessons' sessions. The playground has a separate host. */
    public SessionHost host() {
        return host;
    }

    public ProgressSummary progressSummary() {
        return data.progress().summary();
    }

    /** @param clock decides which questions are due */
    public void useReviewClock(Clock clock) {
        reviewClock = clock;
    }

    public Quizzes quizzes() {
        return new Quizzes(content, data, reviewClock);
    }

    /** The history of that exercise's last pass, if it is still known. */
    public Optional<History> latestPass(Lab lab) throws IOException {
        Optional<History> current = lesson().session()
                .latestReport()
                .filter(report -> report.lab().equals(lab.id()) && report.isSolved())
                .map(Report::ordinary)
                .map(Report::history);
        return current.isPresent() ? current : data.progress().latestPass(lab);
    }

    /** Where the page of the last failure is written if no browser can be opened. */
    public Path failureFile() {
        return app.places().data().resolve("failure.html");
    }

    public ProgramStore programs() {
        return data.programs();
    }

    /** The learner's program in the open lesson. Empty in the playground, and in a lesson without a programming exercise. */
    public Optional<LearnerProgram> openProgram() {
        return playground.isPresent() ? Optional.empty() : lesson().program();
    }

    public Solutions solutions() {
        return data.solutions();
    }

    public ClassroomLink classroom() {
        return data.classroom();
    }

    public LessonNavigator navigator() {
        return navigator;
    }

    public OpenLesson lesson() {
        return navigator.current();
    }

    /** The session that input goes to: the playground's, or else the lesson's. */
    public AttemptSession session() {
        return playground.map(Playground::session).orElseGet(lesson()::session);
    }

    /** The id of the playground, or else of the lesson. */
    public LabId location() {
        return playground.isPresent()
                ? PracticeCluster.PLAYGROUND
                : LabId.of(lesson().id().toString());
    }

    /** The Java definitions of the playground, or else of the lesson. */
    public List<String> definitions() throws InterruptedException {
        return playground.isPresent() ? session().interpreters().definitions() : lesson().definitions();
    }

    /** The experiments that every edition has. */
    public List<Experiments.Entry> experiments() {
        return Experiments.in(home());
    }

    public Path home() {
        return app.places().home();
    }

    public Optional<Playground> playground() {
        return playground;
    }

    /** Starts a playground, and ends any previous playground. The lesson's servers keep running. */
    public void startPlayground(ClusterSpec cluster) {
        endPlayground();
        playground = Optional.of(new Playground(app, screen(), cluster));
    }

    public void endPlayground() {
        Optional<Playground> open = playground;
        playground = Optional.empty();
        open.ifPresent(Playground::close);
    }

    @Override
    public void close() {
        try {
            programs().flush();
            endPlayground();
        } finally {
            host.close();
            classroom().close();
            data.presence().close();
        }
    }
}
