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
 * What an exported autograder grades.
 *
 * @param exercises empty to leave the examples in the configuration
 * @param assignment has the late rule
 */
public record Graded(List<String> exercises, Optional<Path> rubric, Optional<Assignment> assignment) {
    public static final Graded EXAMPLES = new Graded(List.of(), Optional.empty(), Optional.empty());

    /** Gradescope allows 40 minutes at most. */
    private static final int LONGEST_TIMEOUT = 40;

    private static final int TIMEOUT_STEP = 10;

    /** Gradescope's timeout, in minutes. Within its limit, it lets each exercise use up its time, with a minute for its servers. */
    public int timeoutMinutes() {
        double needed = exercises.size() * (Limits.usual().whole().toMinutes() + 1.0);
        return (int) Math.min(LONGEST_TIMEOUT, TIMEOUT_STEP * Math.max(1, Math.ceil(needed / TIMEOUT_STEP)));
    }

    /** A term's file with this assignment alone. JSON is YAML too, and quotes every name. */
    Optional<String> termFile() {
        return assignment.map(each -> {
            ObjectNode root = JsonMapper.shared().createObjectNode();
            ObjectNode only = root.putArray("assignments").addObject();
            only.put("name", each.name())
                    .put("due", DueTime.format(each.due()))
                    .put("late", each.late().text());
            each.exercises().forEach(only.putArray("exercises")::add);
            ObjectNode extensions = only.putObject("extensions");
            each.extensions()
                    .forEach(extension -> extensions.put(extension.student(), DueTime.format(extension.due())));
            return root.toPrettyString() + "\n";
        });
    }
}
