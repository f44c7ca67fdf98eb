package quorumbook.repl.grading.export;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import quorumbook.repl.course.DueTime;
import quorumbook.repl.grading.run.Limits;
import quorumbook.repl.grading.term.Assignment;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The exercises and rules that an exported autograder is configured with.
 *
 * @param exercises empty to leave the example exercises in the configuration
 * @param assignment provides the deadline, the extensions and the rule for late work
 */
public record AutograderConfig(List<String> exercises, Optional<Path> rubric, Optional<Assignment> assignment) {
    public static final AutograderConfig EXAMPLES = new AutograderConfig(List.of(), Optional.empty(), Optional.empty());

    /** Gradescope allows 40 minutes at most. */
    private static final int MAX_TIMEOUT_MINUTES = 40;

    private static final int TIMEOUT_STEP_MINUTES = 10;

    /**
     * The timeout to set in Gradescope. It allows each exercise its full time limit plus a minute for its servers, but never exceeds
     * Gradescope's maximum.
     */
    public int timeoutMinutes() {
        double needed = exercises.size() * (Limits.defaults().totalTime().toMinutes() + 1.0);
        return (int) Math.min(
                MAX_TIMEOUT_MINUTES, TIMEOUT_STEP_MINUTES * Math.max(1, Math.ceil(needed / TIMEOUT_STEP_MINUTES)));
    }

    /**
     * The text of a {@code term.yaml} (the file with a class's assignments and deadlines) that has only this assignment. It is written as
     * JSON, which is valid YAML and quotes every name.
     */
    Optional<String> termFile() {
        return assignment.map(each -> {
            ObjectNode root = JsonMapper.shared().createObjectNode();
            ObjectNode assignmentNode = root.putArray("assignments").addObject();
            assignmentNode
                    .put("name", each.name())
                    .put("due", DueTime.format(each.due()))
                    .put("late", each.late().text());
            each.exercises().forEach(assignmentNode.putArray("exercises")::add);
            ObjectNode extensions = assignmentNode.putObject("extensions");
            each.extensions()
                    .forEach(extension -> extensions.put(extension.student(), DueTime.format(extension.due())));
            return root.toPrettyString() + "\n";
        });
    }
}
