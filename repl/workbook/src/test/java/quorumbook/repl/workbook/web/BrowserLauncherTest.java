package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quorumbook.labs.await.Eventually;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no /bin/sh")
class BrowserLauncherTest {
    private static final URI ADDRESS = URI.create("http://127.0.0.1:1/secret/");
    private static final Path FILE = Path.of("/home/a/open.html");

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource({
        "Linux, DISPLAY, xdg-open",
        "Linux, WAYLAND_DISPLAY, xdg-open",
        "Linux, WSL_DISTRO_NAME, explorer.exe",
        "Linux, TERM, nothing",
        "Mac OS X, TERM, open",
        "Mac OS X, SSH_CONNECTION, nothing",
        "Windows 11, TERM, rundll32"
    })
    void aBrowserIsOpenedOnlyOnADesktop(String system, String variable, String program) {
        assertThat(new BrowserLauncher(system, Map.of(variable, "set"))
                        .commands(FILE).stream()
                                .map(command -> command.get(0))
                                .findFirst()
                                .orElse("nothing"))
                .isEqualTo(program);
    }

    @Test
    void theCommandsOfBrowserComeFirstWithTheirArguments() {
        assertThat(new BrowserLauncher("Linux", Map.of("DISPLAY", ":0", "BROWSER", "one --app=%s -n:'t wo' -x"))
                        .commands(FILE))
                .containsExactly(
                        List.of("one", "--app=file://" + FILE, "-n"),
                        List.of("t wo", "-x", "file://" + FILE),
                        List.of("xdg-open", "file://" + FILE));
    }

    @ParameterizedTest
    @CsvSource({"VSCODE_IPC_HOOK_CLI", "REMOTE_CONTAINERS", "CODESPACES"})
    void aRemoteEditorsBrowserIsNotGivenALocalFile(String variable) {
        assertThat(new BrowserLauncher("Linux", Map.of(variable, "set", "BROWSER", "helper", "DISPLAY", ":0"))
                        .commands(FILE))
                .isEmpty();
    }

    @Test
    void inWslAWindowsProgramGetsAWindowsPath() throws IOException {
        String browser = Files.createFile(home.resolve("my browser.exe")).toString();

        assertThat(new BrowserLauncher("Linux", Map.of("WSL_DISTRO_NAME", "Debian", "BROWSER", browser))
                        .commands(FILE)
                        .get(0))
                .containsExactly(browser, "\\\\wsl$\\Debian\\home\\a\\open.html");
    }

    @Test
    void theCommandLineNamesAFileThatOnlyThisUserCanReadAndThatSnapAllows() throws Exception {
        Path arguments = Files.createFile(home.resolve("arguments"));
        Path script = Files.writeString(home.resolve("browser"), "echo \"$@\" > '" + arguments + "'");
        BrowserLauncher launcher = new BrowserLauncher(
                "Linux", Map.of("HOME", home.toString(), "BROWSER", "no-such-browser:sh '" + script + "'"));

        assertThat(launcher.open(ADDRESS)).isTrue();

        String argument = Eventually.look(
                        Duration.ofMinutes(1), () -> Files.readString(arguments), text -> text.endsWith("\n"))
                .value()
                .strip();
        Path file = Path.of(URI.create(argument));
        assertThat(argument).doesNotContain("secret");
        assertThat(file).hasParent(home).content().contains("url=" + ADDRESS);
        assertThat(Files.isHidden(file)).isFalse();
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        launcher.deleteRedirect();
        assertThat(file).doesNotExist();
    }

    @Test
    void noFileIsLeftIfNoBrowserStarts() {
        assertThat(new BrowserLauncher("Linux", Map.of("HOME", home.toString(), "BROWSER", "it's missing"))
                        .open(ADDRESS))
                .isFalse();
        assertThat(home).isEmptyDirectory();
    }
}
