package quorumbook.repl.cli.bench;

import java.util.Locale;
import java.util.OptionalDouble;

/** The target that a figure's measured value should meet. */
sealed interface Goal {
    boolean isMet(double ours, OptionalDouble other);

    String words(Unit unit);

    /** Quorumbook's value is at most this fraction of the baseline's. */
    record Ratio(double limit) implements Goal {
        @Override
        public boolean isMet(double ours, OptionalDouble other) {
            return other.isPresent() && ours <= limit * other.getAsDouble();
        }

        @Override
        public String words(Unit unit) {
            return String.format(Locale.ROOT, "≤ %.2f", limit);
        }
    }

    /** Quorumbook's value is at least this limit. */
    record AtLeast(double limit) implements Goal {
        @Override
        public boolean isMet(double ours, OptionalDouble other) {
            return ours >= limit;
        }

        @Override
        public String words(Unit unit) {
            return "≥ " + unit.words(limit);
        }
    }

    /** Quorumbook's value is below this limit, regardless of any baseline. */
    record Below(double limit) implements Goal {
        @Override
        public boolean isMet(double ours, OptionalDouble other) {
            return ours < limit;
        }

        @Override
        public String words(Unit unit) {
            return "< " + unit.words(limit);
        }
    }
}
