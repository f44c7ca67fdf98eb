package quorumbook.labs;

import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;

/**
 * The minimum duration of an exercise: the configured timeouts, quiet periods and sequential steps that any solution has to wait for.
 *
 * @param waits the fixed waiting times, by a description of what is waited for
 * @param steps how often each step happens; steps that run in parallel count once
 * @deprecated nothing reads it; it stays so that exercises which declare one still compile
 */
@Deprecated
public record Floor(Map<String, Duration> waits, Map<Step, Integer> steps) {
    public Floor {
        waits = Collections.unmodifiableMap(new LinkedHashMap<>(waits));
        steps = Collections.unmodifiableMap(steps.isEmpty() ? new EnumMap<>(Step.class) : new EnumMap<>(steps));
    }

    public static Floor none() {
        return new Floor(Map.of(), Map.of());
    }

    public boolean isNone() {
        return waits.isEmpty() && steps.isEmpty();
    }

    public Floor and(String what, Duration wait) {
        Map<String, Duration> more = new LinkedHashMap<>(waits);
        more.merge(what, wait, Duration::plus);
        return new Floor(more, steps);
    }

    public Floor and(Step step, int times) {
        Map<Step, Integer> more = new LinkedHashMap<>(steps);
        more.merge(step, times, Integer::sum);
        return new Floor(waits, more);
    }

    /** The number of sequential rounds that this many parallel tasks need on this machine, if each task keeps one processor busy. */
    public static int inTurn(int atOnce) {
        int processors = Runtime.getRuntime().availableProcessors();
        return (atOnce + processors - 1) / processors;
    }

    public Floor and(Floor other) {
        Floor sum = this;
        for (Map.Entry<String, Duration> wait : other.waits.entrySet()) {
            sum = sum.and(wait.getKey(), wait.getValue());
        }
        for (Map.Entry<Step, Integer> step : other.steps.entrySet()) {
            sum = sum.and(step.getKey(), step.getValue());
        }
        return sum;
    }

    /** The sum of all waits, without the steps. */
    public Duration total() {
        return waits.values().stream().reduce(Duration.ZERO, Duration::plus);
    }

    /**
     * The sum of all waits and steps.
     *
     * @param stepDurations how long each step takes on the machine; it must contain every step of this floor
     */
    public Duration total(Map<Step, Duration> stepDurations) {
        Duration sum = total();
        for (Map.Entry<Step, Integer> step : steps.entrySet()) {
            sum = sum.plus(Objects.requireNonNull(stepDurations.get(step.getKey()), step::toString)
                    .multipliedBy(step.getValue()));
        }
        return sum;
    }

    /** For example, {@code 1.0 s until a session ends, 1.5 s of silence, writes ×20}. */
    @Override
    public String toString() {
        StringJoiner words = new StringJoiner(", ");
        waits.forEach(
                (what, wait) -> words.add(String.format(Locale.ROOT, "%.1f s ", wait.toMillis() / 1000.0) + what));
        steps.forEach((step, times) -> words.add(step.words() + " ×" + times));
        return words.toString();
    }

    /** An operation of a server or a program that an exercise has to wait for. Its duration depends on the machine. */
    public enum Step {
        /** A write to ZooKeeper that is acknowledged. */
        WRITE("writes"),
        /** A read from ZooKeeper that is answered. */
        READ("reads"),
        /** Loading a program into a JVM that was started in advance, until its client has connected and received one answer. */
        PROGRAM("programs that connect"),
        /** Starting a server, until it votes. Before that it already answers, but takes no part in an election. */
        SERVER("starts of a server"),
        /** Starting a server in an ensemble that has a leader, until it follows. */
        FOLLOWER("starts of a follower"),
        /** Stopping a server gracefully, until its process has exited. */
        STOP("stops of a server"),
        /** Killing a server, until its process has exited. It does not count if a timeout is running at the same time. */
        KILL("kills of a server"),
        /** Restarting a killed broker, until it is in the ISR again. */
        BROKER("returns of a broker");

        private final String words;

        Step(String words) {
            this.words = words;
        }

        /** The step's name in the plural, such as {@code "writes"}. */
        public String words() {
            return words;
        }
    }
}
