package quorumbook.lessons;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A multiple-choice question for a learner who has passed the lesson's exercise.
 *
 * @param id unique in its lesson; the learner's progress journal and the classroom server store it
 * @param text Markdown, which may contain fenced code
 * @param options in the author's order; shuffle them before showing them
 * @param recording the recorded run of the wrong answer that the question is about
 * @param line the line of the lesson's file at which the question begins
 */
public record Question(String id, String text, List<Option> options, Optional<RecordedFailure> recording, int line) {
    /** The most options that a question may have. */
    public static final int MAX_OPTIONS = 6;

    /** Text and explanation are one paragraph of Markdown each, without line breaks. */
    public record Option(String text, boolean isRight, String explanation) {}

    /**
     * The failure in a recording that the question refers to.
     *
     * @param answer the name of a file in the exercise's folder {@code wrong}, without {@code .jsh}
     * @param check the id of a check that fails
     * @param quote English text that this failure contains
     */
    public record RecordedFailure(String answer, String check, String quote) {}

    public Question {
        options = List.copyOf(options);
    }

    /** The contents of the fenced blocks in the text. */
    public List<String> code() {
        return LessonFile.of(text.lines().toList()).pieces().stream()
                .filter(LessonFile.Fence.class::isInstance)
                .map(piece -> ((LessonFile.Fence) piece).text())
                .toList();
    }

    /** The same question with each piece of Markdown replaced, as by a translation. */
    public Question withTexts(UnaryOperator<String> replace) {
        return new Question(
                id,
                replace.apply(text),
                options.stream()
                        .map(option -> new Option(
                                replace.apply(option.text()), option.isRight(), replace.apply(option.explanation())))
                        .toList(),
                recording,
                line);
    }
}
