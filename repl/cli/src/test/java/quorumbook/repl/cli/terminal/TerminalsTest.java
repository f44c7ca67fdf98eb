package quorumbook.repl.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import org.jline.utils.InfoCmp;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TerminalsTest {
    @ParameterizedTest
    @CsvSource({"GBK, GBK", "UTF-8, UTF-8", "ANSI_X3.4-1968, UTF-8", "'', UTF-8"})
    void theTerminalHasTheEncodingOfTheLocaleOrElseUtf8(String ofTheLocale, String used) {
        assertThat(Terminals.encoding(ofTheLocale).name()).isEqualTo(used);
    }

    @ParameterizedTest
    @CsvSource({"xterm-of-tomorrow, xterm-256color", "'', xterm-256color", "tmux, tmux", "rxvt, rxvt"})
    void aTerminalWithoutTerminfoIsTakenForXterm(String term, String used) {
        assertThat(Terminals.knownType(term)).isEqualTo(used);
    }

    @ParameterizedTest
    @CsvSource({"xterm-256color", "tmux-256color"})
    void jlineCannotSwitchTheApplicationKeypadOn(String term) throws Exception {
        assertThat(InfoCmp.getInfoCmp(Terminals.knownType(term)))
                .contains("rmkx=")
                .doesNotContain("smkx=");
    }
}
