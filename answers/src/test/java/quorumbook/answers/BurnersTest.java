package quorumbook.answers;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import quorumbook.labs.await.Eventually;

@ResourceLock(LaunchedProject.FORKS)
@Tag("full")
class BurnersTest {
    private static final Duration SOON = Duration.ofMinutes(2);

    @Test
    void computeUntilTheyAreClosed() throws Exception {
        Process burner;
        try (Burners burners = Burners.start(1)) {
            burner = burners.processes().get(0);
            assertThat(Eventually.holds(SOON, () -> cpu(burner).compareTo(Duration.ofSeconds(1)) > 0))
                    .isTrue();
        }
        assertThat(burner.isAlive()).isFalse();
    }

    private static Duration cpu(Process process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /** The system closes the pipe of whoever is killed. */
    @Test
    void endWhenWhoeverStartedThemIsGone() throws Exception {
        try (Burners burners = Burners.start(1)) {
            Process burner = burners.processes().get(0);
            burner.getOutputStream().close();

            assertThat(burner.waitFor(SOON.toSeconds(), SECONDS)).isTrue();
        }
    }
}
