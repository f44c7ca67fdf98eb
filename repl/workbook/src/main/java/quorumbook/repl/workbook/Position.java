package quorumbook.repl.workbook;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import quorumbook.lessons.Block;
import quorumbook.lessons.Lesson;
import quorumbook.lessons.LessonId;

/**
 * Identifies a step of a lesson by its content, because its number changes when an author adds or moves prose. A position is {@code task},
 * {@code end}, or the number of examples and predictions before the step.
 */
final class Position {
    private static final String TASK = "task";
    private static final String END = "end";

    private Position() {}

    static String of(List<Step> steps, int step) {
        if (step == 0) {
            return "0";
        }
        Optional<Block> first = steps.get(step).blocks().stream()
                .filter(block -> !block.isExplanation())
                .findFirst();
        if (first.isEmpty()) {
            return END;
        }
        return first.get() instanceof Block.Details || first.get() instanceof Block.CheckHints
                ? TASK
                : Long.toString(steps.stream()
                        .limit(step)
                        .mapToLong(Position::exampleAndQuestionCount)
                        .sum());
    }

    /**
     * The step at which a lesson is resumed.
     *
     * @param isBuiltIn whether the lesson is built in; only then can a step number from an earlier release be converted to a position
     */
    static int stepIn(Lesson lesson, ProgressSummary progressSummary, boolean isBuiltIn) {
        String id = lesson.id().toString();
        int number =
                progressSummary.lesson(id).map(ProgressSummary.Lesson::step).orElse(0);
        return progressSummary
                .position(id)
                .or(() -> isBuiltIn ? fromLegacyStepNumber(lesson.id(), number) : Optional.empty())
                .flatMap(position -> find(Step.of(lesson), position))
                .orElse(number);
    }

    private static Optional<Integer> find(List<Step> steps, String position) {
        if (!position.matches(TASK + "|" + END + "|\\d{1,9}") || steps.isEmpty()) {
            return Optional.empty();
        }
        long total = steps.stream().mapToLong(Position::exampleAndQuestionCount).sum();
        long count = 0;
        for (int step = 0; step < steps.size() && !position.equals(END); step++) {
            count += exampleAndQuestionCount(steps.get(step));
            boolean hasTask = steps.get(step).blocks().stream().anyMatch(Block.CheckHints.class::isInstance);
            if (position.equals(TASK) ? hasTask : count > Integer.parseInt(position) || (hasTask && count == total)) {
                return Optional.of(step);
            }
        }
        return Optional.of(steps.size() - 1);
    }

    private static long exampleAndQuestionCount(Step step) {
        return step.blocks().stream()
                .filter(block -> block instanceof Block.Run || block instanceof Block.Predict)
                .count();
    }

    private static Optional<String> fromLegacyStepNumber(LessonId id, int step) {
        try (InputStream in = Objects.requireNonNull(Position.class.getResourceAsStream("released-positions.txt"))) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .map(line -> List.of(line.split(" ")))
                    .filter(words -> words.get(0).equals(id.toString()))
                    .map(words -> words.get(Math.max(1, Math.min(step + 1, words.size() - 1))))
                    .findFirst();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
