package quorumbook.repl.page.failure;

import quorumbook.labs.text.Texts;
import quorumbook.repl.page.look.Columns;
import quorumbook.repl.page.timeline.ShortNames;

/** An arrow between two lanes, or a note, which begins and ends in one. */
public record Mark(Shape shape, Lane from, Lane to, String text) {
    /** About three lines of a narrow diagram. A list of hundreds of values would push the other steps out of view. */
    private static final int MAX_COLUMNS = 160;

    public enum Shape {
        REQUEST,
        LOST_REQUEST,
        REPLY,
        ERROR_REPLY,
        LOST_REPLY,
        WATCH_EVENT,
        NOTE,
        /** A note on the end of a program's life. */
        END,
        /** What the lab does in every case. It spans all lanes, as the next two do. */
        SCENARIO,
        DISTURBANCE,
        VIOLATION
    }

    static Mark note(Shape shape, Lane lane, String text) {
        return new Mark(shape, lane, lane, text);
    }

    public boolean isArrow() {
        return !from.equals(to);
    }

    public String shortText(ShortNames names) {
        return Columns.cut(names.apply(text), MAX_COLUMNS, "…");
    }

    /** What the drawing shows, for a screen reader. */
    public String spoken() {
        return switch (shape) {
            case LOST_REQUEST, LOST_REPLY -> Texts.of("from {0} to {1}, lost:", from.name(), to.name());
            case SCENARIO, DISTURBANCE, VIOLATION -> "";
            default -> isArrow() ? Texts.of("from {0} to {1}:", from.name(), to.name()) : from.name();
        };
    }
}
