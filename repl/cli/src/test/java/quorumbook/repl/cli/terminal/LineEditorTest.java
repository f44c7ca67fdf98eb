package quorumbook.repl.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.DumbTerminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LineEditorTest {

    @ParameterizedTest
    @ValueSource(strings = {"xterm-256color", "windows-vtp"})
    void aWindowsPathKeepsEveryBackslash(String type) throws IOException {
        String typed = "/open \"C:\\Users\\李雷\\Émile\\Exam\\a\"";
        assertThat(read(type, typed)).isEqualTo(typed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[1;6D", "[1;5H", "[1;2D", "[15;2~", "[24~", "[5~", "[E", "OS", "[[A", "[27;5;13~"})
    void anUnknownKeyTypesNothing(String sequence) throws IOException {
        assertThat(read("tmux-256color", "a\u001b" + sequence + "b")).isEqualTo("ab");
    }

    @Test
    void altLeftMovesByAWord() throws IOException {
        assertThat(read("xterm", "zk ls\u001b[1;3Dx")).isEqualTo("zk xls");
    }

    private String read(String type, String typed) throws IOException {
        ByteArrayInputStream keys = new ByteArrayInputStream((typed + "\r").getBytes(UTF_8));
        try (Terminal terminal =
                new DumbTerminal("test", Terminals.knownType(type), keys, OutputStream.nullOutputStream(), UTF_8)) {
            LineEditor line = new LineEditor(terminal, new BottomLine(terminal), () -> {}, Optional::empty);

            return line.read("> ");
        }
    }
}
