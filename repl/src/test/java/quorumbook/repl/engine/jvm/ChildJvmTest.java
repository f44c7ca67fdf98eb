package quorumbook.repl.engine.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import quorumbook.labs.await.Eventually;

class ChildJvmTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final ProcessGround ground = new ProcessGround();

    /** As a machine does that is short of memory. */
    @Test
    void oneThatSomebodyElseKillsIsTroubleOfOurs() throws Exception {
        try (ChildJvm jvm = running()) {
            assertThat(ProcessHandle.of(jvm.pid()).orElseThrow().destroyForcibly())
                    .isTrue();

            assertThat(jvm.ending().started()).isTrue();
            assertThat(ground.trouble()).contains("was killed from outside (SIGKILL)");
        }
    }

    @Test
    void oneThatWeKillIsNone() throws Exception {
        try (ChildJvm jvm = running()) {
            jvm.kill();

            assertThat(jvm.ending().killed()).isTrue();
            assertThat(ground.trouble()).isEmpty();
        }
    }

    private ChildJvm running() throws Exception {
        Launch launch = new Launch(Launch.ownJavaHome(), List.of(), 32, Optional.empty(), List.of(), ground);
        ChildJvm jvm = ChildJvm.start(launch, new Rehearsal.Deaf());
        assertThat(Eventually.holds(PATIENCE, jvm::isUp)).isTrue();
        return jvm;
    }
}
