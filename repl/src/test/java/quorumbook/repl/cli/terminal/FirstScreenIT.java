package quorumbook.repl.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.RuntimeChoice;

class FirstScreenIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @TempDir
    Path folder;

    @Test
    void theTitleIsInSightAndTheRuntimeIsNamedAfterTheFirstInput() throws InterruptedException {
        assumeTrue(Tmux.isInstalled(), "tmux is not installed: the first screen was not looked at");
        try (Tmux tmux = Tmux.workbook(folder, RuntimeChoice.PROCESSES).resize(80, 24)) {
            assertThat(see(tmux, "first-steps> ")).contains("First steps").doesNotContain("Servers run as");
            see(tmux.enter("1 + 1"), "Servers run as processes.");
        }
    }

    private static String see(Tmux tmux, String text) throws InterruptedException {
        boolean isShown =
                Eventually.holds(TIMEOUT, () -> String.join("\n", tmux.screen()).contains(text));
        String screen = String.join("\n", tmux.screen());
        assertThat(isShown).as(screen).isTrue();
        return screen;
    }
}
