package quorumbook.repl.cli.bench;

import java.util.Locale;

/** The unit of a figure, with the format of its values. */
enum Unit {
    SECONDS("%.2f s"),
    MILLISECONDS("%.1f ms"),
    MEGABYTES("%.0f MB"),
    FACTOR("%.1f times");

    private final String format;

    Unit(String format) {
        this.format = format;
    }

    String format(double value) {
        return String.format(Locale.ROOT, format, value);
    }

    /** Converts nanoseconds to this unit, which must be seconds or milliseconds. */
    double of(long nanos) {
        return this == SECONDS ? nanos / 1e9 : nanos / 1e6;
    }
}
