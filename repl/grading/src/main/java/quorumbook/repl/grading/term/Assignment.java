package quorumbook.repl.grading.term;

import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.List;
import quorumbook.repl.grading.rubric.Total;

/** Exercises that are due together. */
public record Assignment(
        String name, List<String> exercises, ZonedDateTime due, LateRule late, List<Extension> extensions) {
    /**
     * A later due time for one student.
     *
     * @param where the file and line that grant it
     */
    public record Extension(String student, ZonedDateTime due, String where) {}

    /** The percentage of its points that late work loses, either once or for each day of delay (rounded up). */
    public record LateRule(int percent, boolean perDay) {
        static final LateRule NONE = new LateRule(0, false);

        public String text() {
            return percent + (perDay ? "% per day" : "%");
        }

        public int percentAfter(long days) {
            return (int) Math.min(100, percent * (perDay ? days : Math.min(1, days)));
        }
    }

    /** Whether most first submissions arrived over two months after the due time, which suggests that the due time is last year's. */
    public boolean isMonthsLate(Collection<ZonedDateTime> firstArrivals) {
        return 2 * firstArrivals.stream().filter(due.plusMonths(2)::isBefore).count() > firstArrivals.size();
    }

    public Total total() {
        return new Total(name, exercises);
    }
}
