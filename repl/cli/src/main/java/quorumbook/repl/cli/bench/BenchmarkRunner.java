package quorumbook.repl.cli.bench;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.cluster.Progress;
import quorumbook.labs.io.Unexpected;
import quorumbook.repl.page.Span;

/** Runs one benchmark several times, and formats its rows of the result table. Quorumbook and the baseline alternate in going first. */
final class BenchmarkRunner {
    private final SpeedBenchmark benchmark;
    private final List<Figure> figures;
    private final MeasuredValues quorumbookValues = new MeasuredValues();
    private final MeasuredValues baselineValues = new MeasuredValues();
    private Optional<String> failure = Optional.empty();

    /** {@code wanted} has names of figures (measurements), or prefixes that end before a hyphen. An empty set selects all figures. */
    BenchmarkRunner(SpeedBenchmark benchmark, Set<String> wanted) {
        this.benchmark = benchmark;
        this.figures = benchmark.figures().stream()
                .filter(figure -> wanted.isEmpty() || wanted.stream().anyMatch(name -> isNamed(figure, name)))
                .toList();
    }

    private static boolean isNamed(Figure figure, String name) {
        return figure.name().equals(name) || figure.name().startsWith(name + "-");
    }

    boolean isWanted() {
        return !figures.isEmpty();
    }

    /** Why the benchmark was skipped or failed, so that some or all values are missing. */
    Optional<String> failure() {
        return failure.map(why -> names().stream().sorted().collect(Collectors.joining(", ")) + ": " + why);
    }

    void runAll(int runs, Progress progress) throws InterruptedException {
        try (benchmark) {
            failure = benchmark.skipReason();
            if (failure.isPresent()) {
                return;
            }
            progress.phase(title() + ": preparing");
            benchmark.prepare(names(), phaseText -> progress.phase(title() + ": " + phaseText));
            for (int run = 1; run <= runs; run++) {
                boolean quorumbookFirst = run % 2 == 1;
                run(quorumbookFirst, run, runs, progress);
                run(!quorumbookFirst, run, runs, progress);
            }
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            failure = Optional.of(Unexpected.report(e));
        }
    }

    private void run(boolean isQuorumbook, int run, int runs, Progress progress) throws Exception {
        progress.phase(title() + ": " + (isQuorumbook ? "ours" : "the other") + ", run " + run + " of " + runs);
        if (isQuorumbook) {
            quorumbookValues.add(benchmark.measureQuorumbook(names()));
        } else {
            baselineValues.add(benchmark.measureBaseline(names()));
        }
    }

    private String title() {
        return String.join(", ", figures.stream().map(Figure::name).toList());
    }

    private Set<String> names() {
        return figures.stream().map(Figure::name).collect(Collectors.toSet());
    }

    List<List<Span>> rows() {
        return figures.stream().map(this::row).toList();
    }

    private List<Span> row(Figure figure) {
        OptionalDouble quorumbookMedian = quorumbookValues.median(figure.name());
        OptionalDouble baselineMedian = baselineValues.median(figure.name());
        String ratio = quorumbookMedian.isPresent() && baselineMedian.isPresent()
                ? String.format(Locale.ROOT, "%.3f", quorumbookMedian.getAsDouble() / baselineMedian.getAsDouble())
                : MeasuredValues.NONE;
        return Stream.of(
                        figure.name(),
                        figure.description(),
                        quorumbookValues.format(figure),
                        baselineValues.format(figure),
                        ratio)
                .map(Span::plain)
                .toList();
    }

    Optional<String> legend() {
        return Optional.of(benchmark.legend()).filter(legend -> !legend.isEmpty());
    }
}
