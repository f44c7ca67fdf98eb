package quorumbook.repl.engine.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SandboxGroundTest {
    /** Traffic is counted without any container. */
    private final SandboxGround ground = new SandboxGround(null, null);

    @Test
    void limitsTrafficTo128MegabytesByDefault() {
        assertThat(ground.lets(128L << 20)).isTrue();
        assertThat(ground.lets(1)).isFalse();
    }

    @Test
    void anExerciseCanRaiseTheLimitAndItsServersStillCountAsFilled() {
        ground.limitTraffic(1024);

        assertThat(ground.lets(200L << 20)).isTrue();
        assertThat(ground.hasFilledServers()).isTrue();
        assertThat(ground.lets(825L << 20)).isFalse();
    }
}
