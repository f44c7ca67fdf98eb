package quorumbook.repl.cli.bench;

import java.util.Locale;
import java.util.OptionalDouble;

/** The target that a benchmark's measured value should meet. */
sealed interface Goal {
    boolean isMet(double value, OptionalDouble baseline);

    String format(Unit unit);

    /** Quorumbook's value is at most this fraction of the baseline's. */
    record Ratio(double limit) implements Goal {
        @Override
        public boolean isMet(double value, OptionalDouble baseline) {
            return baseline.isPresent() && value <= limit * baseline.getAsDouble();
        }

        @Override
        public String format(Unit unit) {
            return String.format(Locale.ROOT, "≤ %.2f", limit);
        }
    }

    /** Quorumbook's value is at least this limit. */
    record AtLeast(double limit) implements Goal {
        @Override
        public boolean isMet(double value, OptionalDouble baseline) {
            return value >= limit;
        }

        @Override
        public String format(Unit unit) {
            return "≥ " + unit.format(limit);
        }
    }

    /** Quorumbook's value is below this limit, regardless of any baseline. */
    record Below(double limit) implements Goal {
        @Override
        public boolean isMet(double value, OptionalDouble baseline) {
            return value < limit;
        }

        @Override
        public String format(Unit unit) {
            return "< " + unit.format(limit);
        }
    }
}
