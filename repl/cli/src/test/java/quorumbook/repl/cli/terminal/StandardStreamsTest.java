package quorumbook.repl.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Properties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandardStreamsTest {
    @ParameterizedTest
    @CsvSource({
        "sun.stdout.encoding, cp437, false",
        "sun.stderr.encoding, ms936, false",
        "stdout.encoding, Cp1252, false",
        "stdout.encoding, cp-of-tomorrow, false",
        "stdout.encoding, UTF-8, true",
        "native.encoding, Cp1252, true"
    })
    void checkMarksNeedStreamsThatCanEncodeThem(String property, String encoding, boolean expected) {
        Properties system = new Properties();
        system.setProperty(property, encoding);

        assertThat(StandardStreams.canEncodeGlyphs(system)).isEqualTo(expected);
    }
}
