package quorumbook.repl.workbook.web;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import quorumbook.repl.page.Part;
import quorumbook.repl.page.look.TextStyle;

/** One element of a command's output on the live page, already translated. */
public sealed interface OutputLine {
    /**
     * @param indent the column at which the line continues if it is wrapped
     * @param isAligned whether the line needs a monospace font
     * @param download the address of the file that the line is about
     */
    record Text(List<Piece> pieces, int indent, boolean isAligned, Optional<String> download) implements OutputLine {
        private static final Pattern COLUMN_GAP = Pattern.compile("\\S(?:\t| {2,}+(?=\\S))");

        /** Whether a tool printed this line in columns. Kafka's "Topic: " lines do not count, because their ends must stay visible. */
        public boolean isTableRow() {
            if (!isAligned || indent > 0 || pieces.size() != 1) {
                return false;
            }
            String text = pieces.get(0).text();
            return COLUMN_GAP.matcher(text).results().count() >= 2 && !text.contains("Topic: ");
        }
    }

    /** Collapsed text that a click on its title expands. */
    record Folded(String title, String text) implements OutputLine {}

    /** @param html already escaped */
    record Prose(String html) implements OutputLine {}

    /** @param html already escaped and coloured */
    record Code(String html) implements OutputLine {}

    /**
     * @param html the text of each option of a quiz question, already escaped
     * @param choice empty until the question is answered
     */
    record Options(List<String> html, Optional<Part.Choice> choice) implements OutputLine {
        public boolean isChosen(int index) {
            return choice.filter(made -> made.chosen() == index).isPresent();
        }

        public boolean isRight(int index) {
            return choice.filter(made -> made.right() == index).isPresent();
        }
    }

    /** A row of one cell spans all columns. */
    record Table(List<List<List<Piece>>> rows) implements OutputLine {}

    static OutputLine printed(TextStyle style, String text) {
        return new Text(List.of(new Piece(style, text, false)), 0, true, Optional.empty());
    }
}
