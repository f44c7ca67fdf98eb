package quorumbook.repl.cli.terminal.editor;

import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import org.jline.builtins.ClasspathResourceUtil;
import org.jline.builtins.ConfigurationPath;
import org.jline.builtins.Nano;
import org.jline.terminal.Terminal;
import org.jline.utils.AttributedStringBuilder;
import quorumbook.repl.page.look.Columns;

/** JLine's nano, set up for code, with a buffer that corrects its cursor on lines with tabs or wide characters. */
abstract class CodeNano extends Nano {
    /** The columns that nano uses for line numbers and for its mark at the end of a full row. */
    private static final int MARGINS = 9;

    final CodeBuffer code;

    CodeNano(Terminal terminal, String name) throws IOException {
        super(terminal, Path.of(""), null, configuration());
        title = "Quorumbook";
        printLineNumbers = true;
        code = new CodeBuffer(name);
        buffers.add(code);
    }

    private static ConfigurationPath configuration() throws IOException {
        try {
            return new ConfigurationPath(
                    ClasspathResourceUtil.getResourcePath("jnanorc", CodeNano.class)
                            .getParent(),
                    null);
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
    }

    /** Fills the empty buffer. Called when nano knows the window's size. */
    abstract void load() throws IOException;

    @Override
    protected synchronized void handle(Terminal.Signal signal) {
        code.restore(code.snapshot());
    }

    /** The text and the cursor. Lines and columns count from 0, and {@code top} is the first line in the window. */
    record Snapshot(List<String> lines, int line, int column, int top) {}

    /** Corrects the cursor. Nano stores it as a screen column, but in several places uses that number as an index into the line. */
    final class CodeBuffer extends Buffer {
        private CodeBuffer(String name) {
            super(name);
        }

        @Override
        public void open() throws IOException {
            open(InputStream.nullInputStream());
            load();
        }

        String text() {
            return String.join("\n", getLines());
        }

        Snapshot snapshot() {
            return new Snapshot(List.copyOf(getLines()), getLine(), cursor(), getFirstLineToDisplay());
        }

        void restore(Snapshot snapshot) {
            gotoLine(0, 0);
            getLines().clear();
            getLines().addAll(snapshot.lines());
            wrapping = canWrap();
            // A resize signal is the only way to make nano lay out changed lines.
            CodeNano.super.handle(Terminal.Signal.WINCH);
            gotoLine(0, snapshot.line());
            while (getFirstLineToDisplay() > snapshot.top()) {
                moveDisplayUp(1);
            }
            moveRight(snapshot.column(), true);
            CodeNano.super.handle(Terminal.Signal.WINCH);
        }

        /** Brings the layout and the sideways scrolling up to date. */
        void afterChange() {
            if (wrapping != canWrap()) {
                restore(snapshot());
            }
            moveRight(cursor(), true);
        }

        /**
         * Whether lines can be wrapped. Nano wraps by character count, so a long line with wide characters has to scroll sideways instead.
         */
        private boolean canWrap() {
            int width = terminal.getColumns() - MARGINS;
            return getLines().stream()
                    .map(this::expandTabs)
                    .allMatch(line -> Columns.of(line) <= Math.max(width, line.length()));
        }

        int cursor() {
            return getOffsetInLine() + getColumn();
        }

        /** The text of the line before the cursor, with tabs expanded to spaces. */
        String beforeCursor() {
            return Columns.cut(expandTabs(currentLine()), cursor(), "");
        }

        String expandTabs(String line) {
            return line.contains("\t")
                    ? new AttributedStringBuilder().tabs(tabs).append(line).toString()
                    : line;
        }

        private String currentLine() {
            return getLines().get(getLine());
        }

        @Override
        public boolean isBreakable(int codePoint) {
            return codePoint == ' ';
        }

        /** Moves down by a page. Nano's version would scroll the last line to the top, and a short file would look empty. */
        @Override
        public void nextPage() {
            moveDown(size.getRows() - computeFooter().size() - 1);
        }

        /** Scrolls to the start of a line, because nano assumes that all rows of a wrapped line are full. */
        @Override
        public void moveDisplayUp(int rows) {
            super.moveDisplayUp(rows);
            while (getOffsetInLineToDisplay() > 0) {
                super.moveDisplayUp(1);
            }
        }

        /**
         * With {@code fromBeginning}, {@code count} is a column. Nano would move by that many characters, and so beyond the end of a line
         * with a tab.
         */
        @Override
        public boolean moveRight(int count, boolean fromBeginning) {
            if (!fromBeginning) {
                return super.moveRight(count, false);
            }
            super.moveRight(0, true);
            moveToChar(count);
            return super.moveRight(0, false);
        }

        /** Never stops inside a wide character. */
        @Override
        public void moveToChar(int column, CursorMovement direction) {
            int start = Columns.of(Columns.cut(expandTabs(currentLine()), column, ""));
            super.moveToChar(start < column && direction == CursorMovement.RIGHT ? column + 1 : start, direction);
        }

        @Override
        public void insert(String text) {
            useIndexAsCursor();
            super.insert(text);
        }

        @Override
        public boolean backspace(int count) {
            useIndexAsCursor();
            return super.backspace(count);
        }

        /**
         * Converts the cursor's column to a character index, which nano itself does only on a line with a tab or a surrogate pair. After
         * the insertion or deletion, nano stores a column again.
         */
        private void useIndexAsCursor() {
            if (currentLine().codePoints().allMatch(point -> point != '\t' && Character.isBmpCodePoint(point))) {
                super.moveToChar(beforeCursor().length(), CursorMovement.STILL);
            }
        }
    }
}
