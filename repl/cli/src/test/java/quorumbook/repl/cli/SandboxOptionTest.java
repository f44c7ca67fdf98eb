package quorumbook.repl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import quorumbook.labs.cluster.ClusterException;

class SandboxOptionTest {
    @Test
    void whereThereIsNoSandboxTheWayWithoutOneIsNamedWithItsPrice() {
        ClusterException noEngine = new ClusterException("No Docker engine answers. Install or start Docker.");

        assertThat(SandboxOption.withTrustHint(noEngine))
                .hasMessageStartingWith("No Docker engine answers. Install or start Docker. ")
                .hasMessageContaining("submissions that are your own, --trust")
                .hasMessageContaining("can do here whatever you can");
    }
}
