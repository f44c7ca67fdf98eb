package quorumbook.repl.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.look.DisplayMode;

class ProgressScreenTest {
    private static final String ERASE = "\r\u001b[K";
    private static final String UP = "\u001b[A";

    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final PrintStream terminal = new PrintStream(written, true, UTF_8);
    private final ProgressScreen screen = new ProgressScreen(
            new DisplayMode(DisplayMode.Colours.OFF, DisplayMode.Symbols.GLYPHS, DisplayMode.Redrawing.IN_PLACE),
            terminal,
            terminal,
            () -> 10);

    @Test
    void aShorterBlockErasesEveryLineOfALongerOne() {
        screen.busy("one\ntwo\nthree");
        written.reset();
        screen.busy("four");

        assertThat(written.toString(UTF_8)).isEqualTo(ERASE + UP + ERASE + UP + ERASE + ERASE + "four");
    }

    @Test
    void aPageGoesAboveTheBlockWhoseLinesNeverWrap() {
        screen.busy("one\n0123456789abc");
        written.reset();
        screen.show(Page.of(Span.plain("news")));

        assertThat(written.toString(UTF_8))
                .isEqualTo(ERASE + UP + ERASE + "news\n" + ERASE + "one\n" + ERASE + "012345678");
    }
}
