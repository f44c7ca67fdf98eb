package quorumbook.repl.classroom.view;

import java.time.Duration;

/** Durations and counts as the page shows them. */
final class Wording {
    private Wording() {}

    /** In whole minutes, so that a page on which nothing happens does not flicker. */
    static String duration(Duration duration) {
        if (duration.toMinutes() < 1) {
            return "< 1 min";
        }
        if (duration.toHours() < 2) {
            return duration.toMinutes() + " min";
        }
        return duration.toDays() < 2 ? duration.toHours() + " h" : duration.toDays() + " days";
    }

    static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
