package quorumbook.repl.grading.roster;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One row of a roster. What the roster does not say is empty.
 *
 * @param line in the file
 * @param canvasId Canvas's own user id
 * @param participant Moodle's number for this student in one assignment
 */
public record Student(long line, String name, String canvasId, String participant, Map<Column, String> cells) {
    public Student {
        cells = Map.copyOf(cells);
    }

    public String cell(Column column) {
        return cells.getOrDefault(column, "");
    }

    /** The institution's student number. */
    public String number() {
        return cell(Column.NUMBER);
    }

    public String login() {
        return cell(Column.LOGIN);
    }

    public String email() {
        return cell(Column.EMAIL);
    }

    /** The name, or an id if the roster has no name. */
    public String label() {
        return Stream.of(name, login(), email(), number(), cell(Column.ID))
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** The learner keys that the teacher has assigned to this student. */
    List<String> keys() {
        return Stream.of(cell(Column.KEYS).split("[\\s,;]+", -1))
                .filter(key -> !key.isEmpty())
                .toList();
    }
}
