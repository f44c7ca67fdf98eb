package quorumbook.repl.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import quorumbook.repl.page.CapturingScreen;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen.Stream;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.look.DisplayMode;

class ScriptedRunTest {
    private final CapturingScreen screen = new CapturingScreen();
    private final PretendDesk desk = new PretendDesk(screen);

    @Test
    void runsEachLine() {
        assertThat(run("echo one\n\necho two\n")).isZero();
        assertThat(desk.submitted()).containsExactly("echo one", "echo two");
        assertThat(screen.text()).isEqualTo("one\ntwo\n");
    }

    @Test
    void joinsTheLinesOfOneSnippet() {
        assertThat(run("if (x) {\n  y();\n\n}\necho after")).isZero();
        assertThat(desk.submitted()).containsExactly("if (x) {\n  y();\n\n}", "echo after");
    }

    @Test
    void stopsAtTheFirstFailure() {
        assertThat(run("echo one\n/fail\necho two\n")).isEqualTo(1);
        assertThat(desk.submitted()).containsExactly("echo one", "/fail");
    }

    @Test
    void namesTheLineAtWhichItStops() {
        run("echo one\n\nif (x) {\n/fail\n}\n/fail\necho two\n");
        assertThat(screen.text()).contains("The script stopped at line 6, because this input failed: /fail");
    }

    @Test
    void leavesWhenTold() {
        assertThat(run("/exit\necho never\n")).isZero();
        assertThat(desk.submitted()).containsExactly("/exit");
    }

    @Test
    void anInputThatBreaksOffIsJudgedAndNotForgotten() {
        assertThat(run("/fail {\n")).isEqualTo(1);
        assertThat(desk.submitted()).containsExactly("/fail {");
    }

    @Test
    void aPlainScreenKeepsOutputAndErrorsApartAndItsLinesWhole() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        PlainScreen plain = new PlainScreen(DisplayMode.plain(), utf8(out), utf8(err));
        plain.stream(Stream.OUT, "no line end");
        plain.busy("electing");
        plain.busy("electing");
        plain.idle();
        plain.stream(Stream.ERR, "oops\n");
        plain.show(Page.of(Span.good("✓ "), Span.plain("done")));
        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("no line end\n✓ done\n");
        assertThat(err.toString(StandardCharsets.UTF_8)).isEqualTo("electing ...\noops\n");
        assertThat(plain.ask("stdin> ")).isEmpty();
    }

    private int run(String script) {
        return ScriptedRun.run(desk, new BufferedReader(new StringReader(script)), screen);
    }

    private static PrintStream utf8(ByteArrayOutputStream bytes) {
        return new PrintStream(bytes, true, StandardCharsets.UTF_8);
    }
}
