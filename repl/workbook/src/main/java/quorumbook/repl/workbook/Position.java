package quorumbook.repl.workbook;

import java.util.List;
import java.util.Optional;
import quorumbook.lessons.Block;

/**
 * Identifies a step of a lesson by its content, because its number changes when an author adds or moves prose. A position is {@code task},
 * {@code end}, or the number of examples and predictions before the step.
 */
final class Position {
    static final String START = "0";

    private static final String TASK = "task";
    private static final String END = "end";

    private Position() {}

    static String of(List<Step> steps, int step) {
        if (step == 0) {
            return START;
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

    /** The number of the step at that position. An unknown position gives the first step. */
    static int stepIn(List<Step> steps, String position) {
        if (!position.matches(TASK + "|" + END + "|\\d{1,9}") || steps.isEmpty()) {
            return 0;
        }
        long total = steps.stream().mapToLong(Position::exampleAndQuestionCount).sum();
        long count = 0;
        for (int step = 0; step < steps.size() && !position.equals(END); step++) {
            count += exampleAndQuestionCount(steps.get(step));
            boolean hasTask = steps.get(step).blocks().stream().anyMatch(Block.CheckHints.class::isInstance);
            if (position.equals(TASK) ? hasTask : count > Integer.parseInt(position) || (hasTask && count == total)) {
                return step;
            }
        }
        return steps.size() - 1;
    }

    private static long exampleAndQuestionCount(Step step) {
        return step.blocks().stream()
                .filter(block -> block instanceof Block.Run || block instanceof Block.Predict)
                .count();
    }
}
