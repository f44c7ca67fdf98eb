package quorumbook.repl.workbook;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import quorumbook.lessons.Block;
import quorumbook.lessons.Lesson;

/** The part of a lesson that is shown at once: prose, followed by the examples, questions or task that it introduces. */
public record Step(List<Block> blocks) {
    /** Matches a question such as "Question 2, for step 4", which is answered at a step of the task. {@link #offers} leaves it out. */
    private static final Pattern FOR_A_STEP = Pattern.compile("(?i)\\bstep \\d");

    public Step {
        blocks = List.copyOf(blocks);
    }

    /** Splits a lesson after each group of blocks that ask the learner to do something. */
    public static List<Step> of(Lesson lesson) {
        List<Step> steps = new ArrayList<>();
        List<Block> current = new ArrayList<>();
        boolean hasAction = false;
        for (Block block : lesson.blocks()) {
            if (block instanceof Block.OnSite) {
                continue;
            }
            boolean prose = block.isExplanation();
            if (prose && hasAction) {
                steps.add(new Step(current));
                current.clear();
                hasAction = false;
            }
            current.add(block);
            hasAction = hasAction || !prose;
        }
        if (!current.isEmpty()) {
            steps.add(new Step(current));
        }
        return steps;
    }

    /** The inputs that the prompt suggests, one after the other, when the learner presses Enter in this step. */
    List<String> offers() {
        List<String> offers = new ArrayList<>();
        for (Block block : blocks) {
            if (block instanceof Block.Run run) {
                offers.add(run.source().strip());
            } else if (block instanceof Block.Predict question
                    && !FOR_A_STEP.matcher(question.question()).find()) {
                offers.add(predictCommandFor(question.id()));
            } else if (block instanceof Block.CheckHints && !offers.contains("/check")) {
                offers.add("/check");
            }
        }
        return offers;
    }

    /** The beginning of the command that answers a question. It ends with a space, so the prompt waits for the rest of the line. */
    static String predictCommandFor(String question) {
        return "/predict " + question + " ";
    }
}
