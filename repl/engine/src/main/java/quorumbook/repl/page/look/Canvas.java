package quorumbook.repl.page.look;

import java.util.ArrayList;
import java.util.List;

/** A grid of terminal cells to draw on. It grows as needed, and gives a wide character, such as a Chinese one, two cells. */
final class Canvas {
    /** An empty cell. It has a style that figures do not use, to distinguish it from a space in a label. */
    private static final Run BLANK = new Run(Ink.COMMENT, " ");

    private static final Run SECOND_HALF = Run.plain("");

    /** Each symbol is replaced by exactly one character of {@link #ASCII}, unlike in {@link Glyphs}, so that columns stay aligned. */
    private static final String SIGNS = "│┊─├┤└┘┐┼►◄✕▸◆★●○‖";

    private static final String ASCII = "|:-++`'.+><x>**o.#";

    private final Look look;
    private final List<List<Run>> lines = new ArrayList<>();

    Canvas(Look look) {
        this.look = look;
    }

    int height() {
        return lines.size();
    }

    /** Writes the text at that position, and returns the column after it. */
    int put(int x, int y, Ink ink, String text) {
        List<Run> line = line(y, x);
        int at = x;
        for (int point : text.codePoints().toArray()) {
            String character = Character.toString(point);
            int columns = Columns.of(point);
            line(y, at + columns);
            if (columns == 0 && at > 0) {
                line.set(at - 1, new Run(ink, line.get(at - 1).text() + character));
            }
            for (int half = 0; half < columns; half++) {
                line.set(at++, half == 0 ? new Run(ink, character) : SECOND_HALF);
            }
        }
        return at;
    }

    /** Like {@link #put}, but replaces lines and symbols with ASCII if the terminal's settings require that. */
    int draw(int x, int y, Ink ink, String signs) {
        StringBuilder shown = new StringBuilder();
        for (int at = 0; at < signs.length(); at++) {
            char sign = signs.charAt(at);
            boolean isReplaced = look.signs() == Look.Signs.WORDS && SIGNS.indexOf(sign) >= 0;
            shown.append(isReplaced ? ASCII.charAt(SIGNS.indexOf(sign)) : sign);
        }
        return put(x, y, ink, shown.toString());
    }

    /** Draws one cell of a vertical line, which passes behind text and crosses horizontal lines. */
    void drawBehind(int x, int y, Ink ink, String sign) {
        Run cell = line(y, x + 1).get(x);
        if (cell.equals(BLANK)) {
            draw(x, y, ink, sign);
        } else if (cell.text().equals("─")) {
            draw(x, y, ink, "┼");
        }
    }

    int width() {
        return rows().stream().mapToInt(Row::columns).reduce(0, Math::max);
    }

    List<Row> rows() {
        return lines.stream().map(Canvas::row).toList();
    }

    private static Row row(List<Run> line) {
        int end = line.size();
        while (end > 0 && line.get(end - 1).text().isBlank()) {
            end--;
        }
        List<Run> runs = new ArrayList<>();
        for (Run written : line.subList(0, end)) {
            Run cell = written.equals(BLANK) ? Run.plain(" ") : written;
            int last = runs.size() - 1;
            if (last >= 0 && (cell.text().isEmpty() || runs.get(last).ink() == cell.ink())) {
                runs.set(last, new Run(runs.get(last).ink(), runs.get(last).text() + cell.text()));
            } else {
                runs.add(cell);
            }
        }
        return new Row(runs);
    }

    private List<Run> line(int y, int columns) {
        while (lines.size() <= y) {
            lines.add(new ArrayList<>());
        }
        List<Run> line = lines.get(y);
        while (line.size() < columns) {
            line.add(BLANK);
        }
        return line;
    }
}
