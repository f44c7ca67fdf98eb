package quorumbook.repl.grading.run;

import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The time that one or more attempts spent in each stage. Stages that took no time are left out. */
public record StageTimes(Map<Stage, Duration> times) {
    public StageTimes {
        Map<Stage, Duration> ordered = new EnumMap<>(Stage.class);
        times.forEach((stage, time) -> {
            if (time.compareTo(Duration.ZERO) > 0) {
                ordered.put(stage, time);
            }
        });
        times = Collections.unmodifiableMap(ordered);
    }

    public static StageTimes empty() {
        return new StageTimes(Map.of());
    }

    public StageTimes plus(Stage stage, Duration time) {
        Map<Stage, Duration> more = new EnumMap<>(Stage.class);
        more.putAll(times);
        more.merge(stage, time, Duration::plus);
        return new StageTimes(more);
    }

    public StageTimes plus(StageTimes other) {
        StageTimes sum = this;
        for (Map.Entry<Stage, Duration> each : other.times.entrySet()) {
            sum = sum.plus(each.getKey(), each.getValue());
        }
        return sum;
    }

    /** The time spent in the stage; zero if there is none. */
    public Duration on(Stage stage) {
        return times.getOrDefault(stage, Duration.ZERO);
    }

    /** For example {@code starting servers 1.2 s, the submission 0.4 s}. */
    @Override
    public String toString() {
        return times.entrySet().stream()
                .map(each -> String.format(
                        Locale.ROOT,
                        "%s %.1f s",
                        each.getKey().label(),
                        each.getValue().toMillis() / 1000.0))
                .collect(Collectors.joining(", "));
    }
}
