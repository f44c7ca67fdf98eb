package quorumbook.repl.cli.bench;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/** The benchmark values that were measured for either Quorumbook or the baseline, by the name of the measured quantity. */
final class MeasuredValues {
    /** Stands in a table for a value that was not measured. */
    static final String NONE = "–";

    private final Map<String, List<Double>> values = new HashMap<>();

    void add(Map<String, Double> run) {
        run.forEach((name, value) ->
                values.computeIfAbsent(name, any -> new ArrayList<>()).add(value));
    }

    OptionalDouble median(String name) {
        List<Double> sorted = sorted(name);
        if (sorted.isEmpty()) {
            return OptionalDouble.empty();
        }
        int middle = sorted.size() / 2;
        return OptionalDouble.of(
                sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2);
    }

    /** Formats the median with the minimum and maximum, such as {@code "0.31 s (0.28–0.40)"}. */
    String format(Figure figure) {
        List<Double> sorted = sorted(figure.name());
        if (sorted.isEmpty()) {
            return NONE;
        }
        Unit unit = figure.unit();
        String median = unit.format(median(figure.name()).orElseThrow());
        return sorted.size() == 1
                ? median
                : median + " (" + withoutUnit(unit.format(sorted.get(0))) + "–"
                        + withoutUnit(unit.format(sorted.get(sorted.size() - 1))) + ")";
    }

    private static String withoutUnit(String formatted) {
        return formatted.replaceFirst(" .*", "");
    }

    private List<Double> sorted(String name) {
        return values.getOrDefault(name, List.of()).stream().sorted().toList();
    }
}
