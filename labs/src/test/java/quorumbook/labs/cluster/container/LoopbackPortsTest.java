package quorumbook.labs.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import quorumbook.labs.cluster.ClientPorts;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.PortRange;

class LoopbackPortsTest {
    @Test
    void noPortIsTakenThatALessonMayName() {
        NodeId node = NodeId.zk(1);
        for (int i = 0; i < 100; i++) {
            try (LoopbackPorts ports = LoopbackPorts.choose(List.of(node), ClientPorts.RANDOM)) {
                assertThat(ports.of(node)).isLessThan(PortRange.GIVEN.first());
            }
        }
    }
}
