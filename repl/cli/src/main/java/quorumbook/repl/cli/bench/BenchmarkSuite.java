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
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.runtime.AppContext;

/** Runs the benchmarks one after the other, and prints a table with the results of each. */
public final class BenchmarkSuite {
    private static final List<String> HEADER = List.of("name", "what", "ours", "the other", "ratio");

    private final List<SpeedBenchmark> benchmarks;

    BenchmarkSuite(List<SpeedBenchmark> benchmarks) {
        this.benchmarks = benchmarks;
    }

    /**
     * Creates the suite of all benchmarks.
     *
     * @param choice the runtime whose server start is measured; {@code AUTO} measures all runtimes
     */
    public static BenchmarkSuite of(AppContext app, CourseContent content, RuntimeChoice choice) {
        List<SpeedBenchmark> benchmarks = new ArrayList<>();
        benchmarks.add(new StartUpBenchmark(app, content.syllabus().first().name()));
        benchmarks.add(new SnippetBenchmark());
        benchmarks.add(new ClassroomBenchmark(app.places(), content));
        benchmarks.add(new QueueBenchmark(app, content));
        for (Backend backend : Backends.all()) {
            if (choice == RuntimeChoice.AUTO || choice.word().equals(backend.name())) {
                benchmarks.add(new ServerBenchmark(backend, app.run()));
            }
        }
        for (Lab lab : Catalogue.labs()) {
            benchmarks.add(new CheckBenchmark(app, content, lab));
            if (GradingBenchmark.canReuseServers(lab)) {
                benchmarks.add(new WatchBenchmark(app, content, lab));
            }
        }
        for (Lab lab : Catalogue.labs()) {
            if (GradingBenchmark.canReuseServers(lab)) {
                benchmarks.add(new GradingBenchmark(app, content, lab));
            } else if (GraderWaitBenchmark.needsNewServersEachTime(lab.cluster())) {
                benchmarks.add(new GraderWaitBenchmark(app, content, lab));
            }
        }
        benchmarks.add(new AllExercisesBenchmark(app, content));
        benchmarks.add(new WebUpdateBenchmark(app, content));
        benchmarks.add(new NextLessonBenchmark(app, content));
        for (Lab lab : Catalogue.labs()) {
            if (!GradingBenchmark.canReuseServers(lab)) {
                benchmarks.add(new FaultExerciseBenchmark(app, content, lab));
            }
        }
        Set<ClusterSpec> clusterSpecs = new HashSet<>();
        for (Lab lab : Catalogue.labs()) {
            // A cluster whose servers are initially stopped has no start-up time to compare with.
            if (lab.cluster().initially() == Initially.RUNNING && clusterSpecs.add(lab.cluster())) {
                benchmarks.add(new ResetBenchmark(app.chosenRuntime().backend(), app.run(), lab));
                benchmarks.add(new SpareClusterBenchmark(app.chosenRuntime().backend(), app.run(), lab));
            }
        }
        return new BenchmarkSuite(benchmarks);
    }

    /**
     * Runs the benchmarks that have a figure (a measured quantity) with one of these names or name prefixes, or all benchmarks if there are
     * no names. Unknown names are ignored here; {@link #unknownFigureMessage} reports them.
     *
     * @param output receives each benchmark's rows as soon as they are measured, so that an interrupted run loses only one benchmark
     */
    public void run(Set<String> names, int runs, Progress progress, Consumer<Page> output) throws InterruptedException {
        output.accept(Page.of(Span.faint(describeMachine(runs))));
        for (SpeedBenchmark benchmark : benchmarks) {
            BenchmarkRunner runner = new BenchmarkRunner(benchmark, names);
            if (runner.isWanted()) {
                runner.runAll(runs, progress);
                Page.Builder page = Page.builder().gap().table(HEADER, runner.rows());
                runner.failure().ifPresent(failure -> page.indented(2, Span.bad(failure)));
                runner.legend().ifPresent(legend -> page.indented(2, Span.faint(legend)));
                output.accept(page.build());
            }
        }
        output.accept(
                Page.builder().gap().line(Span.faint(describeLoadAverage())).build());
    }

    /** Returns an error message that lists the known figures, if one of the names matches no figure. */
    public Optional<String> unknownFigureMessage(Collection<String> names) {
        Set<String> knownFigures = new TreeSet<>();
        benchmarks.forEach(benchmark -> benchmark.figures().forEach(figure -> knownFigures.add(figure.name())));
        return names.stream()
                .filter(name ->
                        knownFigures.stream().noneMatch(each -> each.equals(name) || each.startsWith(name + "-")))
                .findFirst()
                .map(unknown ->
                        "There is no figure '" + unknown + "'; there are " + String.join(", ", knownFigures) + ".");
    }

    private static String describeMachine(int runs) {
        Runtime runtime = Runtime.getRuntime();
        return runtime.availableProcessors() + " processors, " + System.getProperty("os.name") + " "
                + System.getProperty("os.arch") + ", JDK " + System.getProperty("java.runtime.version") + " ("
                + System.getProperty("java.vendor") + "); medians of " + runs + " alternating runs. "
                + describeLoadAverage();
    }

    private static String describeLoadAverage() {
        double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
        return load < 0 ? "" : String.format(Locale.ROOT, "Load average now %.1f.", load);
    }
}
