package quorumbook.repl.workbook.quiz;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import quorumbook.lessons.LessonId;

/** Spaced repetition for quiz questions: a right answer to a due question lengthens its interval, and a wrong answer resets it to a day. */
public final class ReviewSchedule {
    /** The days until the next review, indexed by the number of right answers in a row. The last interval repeats. */
    private static final List<Integer> INTERVAL_DAYS = List.of(1, 3, 7, 21, 60, 180);

    private ReviewSchedule() {}

    /** @param streak the number of right answers in a row, not counting answers given before the question was due */
    public record Entry(LessonId lesson, String question, int streak, LocalDate due) {}

    /** Every question that was ever answered, the earliest due first. Days are calendar days in that zone. */
    public static List<Entry> of(List<QuizAnswer> answers, ZoneId zone) {
        Map<String, Entry> entries = new LinkedHashMap<>();
        for (QuizAnswer answer : answers) {
            String key = answer.lesson() + " " + answer.question();
            LocalDate day = LocalDate.ofInstant(answer.at(), zone);
            Entry before = entries.getOrDefault(key, new Entry(answer.lesson(), answer.question(), 0, day));
            // Ignore a right answer before the due day. Repeating a quiz right after its explanations does not show
            // what the learner remembers.
            if (!answer.isRight() || !day.isBefore(before.due())) {
                int streak = answer.isRight() ? before.streak() + 1 : 0;
                int days = INTERVAL_DAYS.get(Math.min(streak, INTERVAL_DAYS.size() - 1));
                entries.put(key, new Entry(answer.lesson(), answer.question(), streak, day.plusDays(days)));
            }
        }
        return entries.values().stream()
                .sorted(Comparator.comparing(Entry::due))
                .toList();
    }
}
