package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrowserLauncherTest {
    private static final URI ADDRESS = URI.create("http://127.0.0.1:1/");

    @ParameterizedTest
    @CsvSource({
        "Linux, DISPLAY, xdg-open",
        "Linux, WAYLAND_DISPLAY, xdg-open",
        "Linux, TERM, nothing",
        "Mac OS X, TERM, open",
        "Mac OS X, SSH_CONNECTION, nothing",
        "Windows 11, TERM, rundll32"
    })
    void aBrowserIsOpenedOnlyOnADesktop(String system, String variable, String program) {
        assertThat(BrowserLauncher.command(system, Map.of(variable, "set"), ADDRESS)
                        .map(command -> command.get(0))
                        .orElse("nothing"))
                .isEqualTo(program);
    }
}
