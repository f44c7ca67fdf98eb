package quorumbook.repl.grading.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UntrustedTextTest {
    @Test
    void takesOutWhatATerminalWouldObey() {
        assertThat(UntrustedText.withoutEscapes("a\u001b]0;x\u0007b\u0090q\u009cc\u001b[31md\u009b2Je"))
                .isEqualTo("abcde");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\u0090", "\u001b]", "\u009b1", "\u001b ", "\u001b]\u009f"})
    @Timeout(60) // Linear time is far below this on any machine, and quadratic time far above.
    void aTextOfNothingButBeginningsIsReadOnce(String beginning) {
        assertThat(UntrustedText.withoutEscapes(beginning.repeat(200_000))).doesNotContain("\u001b");
    }
}
