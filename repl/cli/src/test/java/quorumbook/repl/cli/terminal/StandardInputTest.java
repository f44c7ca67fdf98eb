package quorumbook.repl.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class StandardInputTest {
    @Test
    void aScriptKeepsItsFirstCharacter() throws IOException {
        StandardInput input = new StandardInput(new ByteArrayInputStream("/help\n".getBytes(StandardCharsets.UTF_8)));
        assertThat(input.isEmpty()).isFalse();
        assertThat(input.reader().readLine()).isEqualTo("/help");
    }

    @Test
    void anInputThatHasEndedOrCannotBeReadIsEmpty() throws IOException {
        InputStream in = InputStream.nullInputStream();
        assertThat(new StandardInput(in).isEmpty()).isTrue();
        in.close();
        assertThat(new StandardInput(in).isEmpty()).isTrue();
    }
}
