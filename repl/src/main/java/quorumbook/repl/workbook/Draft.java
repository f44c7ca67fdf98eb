package quorumbook.repl.workbook;

import java.util.List;

/**
 * What {@code /edit} shows the next time in a lesson.
 *
 * @param definitions the lesson's definitions when the text was kept; only later ones are added to it
 */
public record Draft(String text, List<String> definitions) {
    public static final Draft EMPTY = new Draft("", List.of());

    public Draft {
        definitions = List.copyOf(definitions);
    }
}
