package quorumbook.repl.bench;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import quorumbook.labs.Lab;
import quorumbook.labs.cluster.ClusterSpec.Initially;
import quorumbook.labs.cluster.Progress;
import quorumbook.labs.reset.Reset;
import quorumbook.lessons.LessonId;
import quorumbook.repl.desk.Book;
import quorumbook.repl.desk.Program;
import quorumbook.repl.grade.Examined;
import quorumbook.repl.grade.Examining;
import quorumbook.repl.grade.Jobs;
import quorumbook.repl.grade.Paper;
import quorumbook.repl.grade.Spent;
import quorumbook.repl.grade.Stage;

/**
 * How long a grader waits for servers, on average, where each submission spoils them. Each job starts two clusters when the night
 * begins, whatever the size of the class, so its first two submissions are not counted.
 */
final class GradersWait implements Contest {
    /** No longer than for servers that nobody has harmed. */
    private static final double NONE = 0.1;

    private static final int UNCOUNTED = 2;
    private static final int OF_A_JOB = 8;

    private final Program program;
    private final Book book;
    private final LessonId lesson;
    private final Figure roomy;
    private final Figure busy;
    private long seed;

    GradersWait(Program program, Book book, Lab lab) {
        this.program = program;
        this.book = book;
        this.lesson = LessonId.of(lab.id().toString());
        this.roomy = figure("wait-" + lesson.name(), "a job for two processors");
        this.busy = figure("wait-busy-" + lesson.name(), "a job for each processor");
    }

    private static Figure figure(String name, String jobs) {
        return new Figure(name, "a grader's wait for servers, " + jobs, Unit.SECONDS, new Goal.Below(NONE));
    }

    /** Whether every answer does, and the next one needs servers that run. */
    static boolean spoilsServers(Lab lab) {
        return Reset.scar(lab.cluster()).isPresent() && lab.cluster().initially() == Initially.RUNNING;
    }

    @Override
    public List<Figure> figures() {
        return List.of(roomy, busy);
    }

    @Override
    public Optional<String> hindrance() {
        return GradedClass.hindrance(book, lesson);
    }

    @Override
    public void prepare(Set<String> wanted, Progress progress) {
        progress.phase("making class-data archives where there are none, which takes a minute");
        program.chosen().backend().warm(program.run());
    }

    @Override
    public Map<String, Double> ours(Set<String> wanted) throws Exception {
        Map<String, Double> waits = new HashMap<>();
        if (wanted.contains(roomy.name())) {
            waits.put(roomy.name(), meanWait(Math.max(1, Jobs.here() / 2)));
        }
        if (wanted.contains(busy.name())) {
            waits.put(busy.name(), meanWait(Jobs.here()));
        }
        return waits;
    }

    /** In seconds, without the lab's own work. */
    private double meanWait(int jobs) throws Exception {
        Queue<Spent> counted = new ConcurrentLinkedQueue<>();
        List<Paper> papers = GradedClass.papers(book, lesson, OF_A_JOB * jobs, () -> ++seed);
        GradedClass.of(papers, jobs, program, book, own -> new Counting(own, counted));
        Spent sum = counted.stream().reduce(Spent.nothing(), Spent::and);
        return Unit.SECONDS.of(sum.on(Stage.SERVERS).plus(sum.on(Stage.RESET)).toNanos()) / counted.size();
    }

    @Override
    public void close() {
        // Each class ends what it has begun.
    }

    /** Notes what the time of one job went into. */
    private static final class Counting implements Examining {
        private final Examining own;
        private final Queue<Spent> counted;
        private int judged;

        Counting(Examining own, Queue<Spent> counted) {
            this.own = own;
            this.counted = counted;
        }

        @Override
        public Examined examine(LessonId exercise, String submission, long seed) throws InterruptedException {
            Examined examined = own.examine(exercise, submission, seed);
            if (++judged > UNCOUNTED) {
                counted.add(examined.spent());
            }
            return examined;
        }

        @Override
        public Examined examineAfresh(LessonId exercise, String submission, long seed) throws InterruptedException {
            return own.examineAfresh(exercise, submission, seed);
        }

        @Override
        public void close() {
            own.close();
        }
    }
}
