package quorumbook.repl.grading.term;

import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import quorumbook.repl.grading.rubric.Total;

/** Exercises that are due together. */
public record Assignment(
        String name, List<String> exercises, ZonedDateTime due, LateRule late, List<Extension> extensions) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm VV", Locale.ROOT);

    /** @param where the file and line that grants it */
    public record Extension(String student, ZonedDateTime due, String where) {}

    /** The share of its points that late work loses, once or for each day that has begun. */
    public record LateRule(int percent, boolean perDay) {
        static final LateRule NONE = new LateRule(0, false);

        int percentAfter(long days) {
            return (int) Math.min(100, percent * (perDay ? days : Math.min(1, days)));
        }
    }

    public Total total() {
        return new Total(name, exercises);
    }

    /** As the term's file has it. */
    public static String format(ZonedDateTime time) {
        return TIME.format(time);
    }
}
