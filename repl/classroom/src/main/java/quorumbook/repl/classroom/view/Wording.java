package quorumbook.repl.classroom.view;

import java.time.Duration;
import quorumbook.labs.text.Texts;
import quorumbook.repl.classroom.protocol.CheckSummary;

/** Formats durations and counts for the teacher's page. */
public final class Wording {
    private Wording() {}

    /** Formats a duration no finer than in whole minutes, so that a page on which nothing happens does not flicker. */
    static String duration(Duration duration) {
        if (duration.toMinutes() < 1) {
            return "< 1 min";
        }
        if (duration.toHours() < 2) {
            return Texts.of("{0} min", duration.toMinutes());
        }
        return duration.toDays() < 2
                ? Texts.of("{0} hours", duration.toHours())
                : Texts.of("{0} days", duration.toDays());
    }

    static String checks(int count) {
        return Texts.of(count == 1 ? "{0} check" : "{0} checks", count);
    }

    static String hints(int count) {
        return Texts.of(count == 1 ? "{0} hint" : "{0} hints", count);
    }

    /** Returns the label of a failed check: its id, or "does not compile". */
    public static String check(String id) {
        return id.equals(CheckSummary.DOES_NOT_COMPILE) ? "does not compile" : id;
    }
}
