package quorumbook.repl.cli.bench;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import quorumbook.labs.Lab;
import quorumbook.labs.catalogue.Catalogue;
import quorumbook.labs.cluster.Backend;
import quorumbook.labs.cluster.Backends;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.ClusterSpec.Initially;
import quorumbook.labs.cluster.Progress;
import quorumbook.labs.cluster.RuntimeChoice;
import quorumbook.repl.course.Book;
import quorumbook.repl.grading.run.Jobs;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.runtime.Program;

/** Runs the benchmarks one after the other, and prints a table with the results of each. */
public final class Comparison {
    private static final List<String> HEADER = List.of("name", "what", "ours", "the other", "ratio", "goal");

    private final List<Contest> contests;

    Comparison(List<Contest> contests) {
        this.contests = contests;
    }

    /**
     * Creates the suite of all benchmarks.
     *
     * @param choice the runtime whose server start is measured; all runtimes for auto
     */
    public static Comparison of(Program program, Book book, RuntimeChoice choice) {
        List<Contest> contests = new ArrayList<>();
        contests.add(new StartUp(program, book.syllabus().first().name()));
        contests.add(new Snippets());
        contests.add(new CheckLoop(program, book));
        contests.add(new Classroom(program.places(), book));
        contests.add(new QueueSpeed(program, book));
        for (Backend backend : Backends.all()) {
            if (choice == RuntimeChoice.AUTO || choice.word().equals(backend.name())) {
                contests.add(
                        backend.name().equals(RuntimeChoice.CONTAINERS.word())
                                ? new Containers(backend, program.run())
                                : new Servers(backend, program.run()));
            }
        }
        for (Lab lab : Catalogue.labs()) {
            contests.add(new Checks(program, book, lab));
            if (Grades.keepsServers(lab)) {
                contests.add(new Saves(program, book, lab));
            }
        }
        for (Lab lab : Catalogue.labs()) {
            if (Grades.keepsServers(lab)) {
                contests.add(new Grades(program, book, lab));
            } else if (Jobs.spoilsServers(lab.cluster())) {
                contests.add(new GradersWait(program, book, lab));
            }
        }
        contests.add(new Mixed(program, book));
        contests.add(new WebUpdates(program, book));
        contests.add(new NextLesson(program, book));
        for (Lab lab : Catalogue.labs()) {
            if (!Grades.keepsServers(lab)) {
                contests.add(new FaultExercise(program, book, lab));
            }
        }
        Set<ClusterSpec> shapes = new HashSet<>();
        for (Lab lab : Catalogue.labs()) {
            // A cluster whose servers are initially stopped has no start-up time to compare with.
            if (lab.cluster().initially() == Initially.RUNNING && shapes.add(lab.cluster())) {
                contests.add(new Resets(program.chosen().backend(), program.run(), lab));
                contests.add(new Spares(program.chosen().backend(), program.run(), lab));
            }
        }
        return new Comparison(contests);
    }

    /**
     * Runs the benchmarks that have a figure with one of these names or name prefixes, or all if there are no names. Unknown names are
     * ignored here; {@link #refusal} reports them.
     *
     * @param output receives each benchmark's rows as soon as they are measured, so that an interrupted run loses only one benchmark
     */
    public void hold(Set<String> names, int runs, Progress progress, Consumer<Page> output)
            throws InterruptedException {
        output.accept(Page.of(Span.faint(machine(runs))));
        for (Contest contest : contests) {
            Match match = new Match(contest, names);
            if (match.isWanted()) {
                match.hold(runs, progress);
                Page.Writing page = Page.writing().gap().table(HEADER, match.rows());
                match.trouble().ifPresent(trouble -> page.indented(2, Span.bad(trouble)));
                match.legend().ifPresent(legend -> page.indented(2, Span.faint(legend)));
                output.accept(page.done());
            }
        }
        output.accept(Page.writing().gap().line(Span.faint(load())).done());
    }

    /** Returns an error message that lists the known figures, if one of the names matches none of them. */
    public Optional<String> refusal(Collection<String> names) {
        Set<String> known = new TreeSet<>();
        contests.forEach(contest -> contest.figures().forEach(figure -> known.add(figure.name())));
        return names.stream()
                .filter(name -> known.stream().noneMatch(each -> each.equals(name) || each.startsWith(name + "-")))
                .findFirst()
                .map(unknown -> "There is no figure '" + unknown + "'; there are " + String.join(", ", known) + ".");
    }

    private static String machine(int runs) {
        Runtime runtime = Runtime.getRuntime();
        return runtime.availableProcessors() + " processors, " + System.getProperty("os.name") + " "
                + System.getProperty("os.arch") + ", JDK " + System.getProperty("java.runtime.version") + " ("
                + System.getProperty("java.vendor") + "); medians of " + runs + " alternating runs. " + load();
    }

    private static String load() {
        double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
        return load < 0 ? "" : String.format(Locale.ROOT, "Load average now %.1f.", load);
    }
}
