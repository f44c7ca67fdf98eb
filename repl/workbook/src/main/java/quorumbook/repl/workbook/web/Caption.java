package quorumbook.repl.workbook.web;

import java.util.Locale;

/** One line in the live page's list of events, with the number of times that the event occurred in a row. */
public record Caption(Kind kind, String text, int times) {
    private static final int MAX_LENGTH = 160;

    public Caption {
        text = DisplayText.of(text, MAX_LENGTH);
    }

    Caption(Kind kind, String text) {
        this(kind, text, 1);
    }

    Caption plus(int extraTimes) {
        return new Caption(kind, text, times + extraTimes);
    }

    /** The kind of an event. Each kind has a symbol, so that colour is not the only difference. */
    public enum Kind {
        FAULT("✕"),
        REPAIR("+"),
        VOTE("→"),
        ROLE("●"),
        CHECK("◆"),
        /** A change of data, of which there can be many per second. */
        DATA("·");

        private final String symbol;

        Kind(String symbol) {
            this.symbol = symbol;
        }

        public String symbol() {
            return symbol;
        }

        public String style() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
