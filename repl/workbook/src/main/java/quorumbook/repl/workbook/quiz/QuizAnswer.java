package quorumbook.repl.workbook.quiz;

import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import quorumbook.lessons.LessonId;

/**
 * One answer to a quiz question, as the progress journal stores it. {@code option} is the option's position in the lesson's file, from 1.
 */
public record QuizAnswer(Instant at, LessonId lesson, String question, int option, boolean isRight) {
    /** The word that marks a journal entry as a quiz answer. */
    public static final String KIND = "quiz";

    private static final Pattern DETAILS = Pattern.compile("(\\S+) (\\S+) (\\d{1,2}) (right|wrong)( .*)?");

    public String details() {
        return lesson + " " + question + " " + option + (isRight ? " right" : " wrong");
    }

    /** Parses the details of a journal entry. Empty if they are not a quiz answer. */
    public static Optional<QuizAnswer> parse(Instant at, String details) {
        Matcher found = DETAILS.matcher(details);
        return found.matches()
                ? LessonId.parse(found.group(1))
                        .map(lesson -> new QuizAnswer(
                                at,
                                lesson,
                                found.group(2),
                                Integer.parseInt(found.group(3)),
                                found.group(4).equals("right")))
                : Optional.empty();
    }
}
