package quorumbook.labs.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.NodeId;

class EnsembleLookTest {
    @ParameterizedTest
    @CsvSource({
        "follower follower leader follower follower, true, true",
        "follower follower leader down down, true, true",
        "follower follower leader down down, false, false",
        "follower paused leader follower down, true, false",
        "follower isolated leader follower down, true, false",
        "follower follower paused down down, true, false",
        "follower leader down follower down, true, false",
        "follower leader follower follower down, true, false"
    })
    void aServerLeadsAloneOnlyWhereNobodyCanBeItsSuccessor(String words, boolean settled, boolean alone) {
        Map<String, String> situation = new HashMap<>(Map.of(EnsembleLook.SETTLED, Boolean.toString(settled)));
        String[] each = words.split(" ");
        for (int server = 1; server <= each.length; server++) {
            situation.put("zk" + server, each[server - 1]);
        }

        assertThat(EnsembleLook.leadsAlone(NodeId.zk(3), Ensemble.of(5), situation))
                .isEqualTo(alone);
    }
}
