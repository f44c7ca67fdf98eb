package quorumbook.labs.zookeeper.splitbrain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.observe.Role;
import quorumbook.labs.observe.ServerSight;

class ServerListsTest {
    @ParameterizedTest
    @CsvSource({
        "3 3 3 0 0, false",
        "3 3 3 5 5, false",
        "5 3 3 5 0, false",
        "4 3 3 4 5, false",
        "5 5 4 4 5, false",
        "5 5 5 5 5, false",
        "5 3 3 5 5, true",
        "5 3 5 5 5, true",
        "4 3 3 5 5, true"
    })
    void twoQuorumsNeedSeparateGroupsThatListTheirLeaders(String lengths, boolean split) {
        assertThat(lists(lengths).disjointQuorums().isPresent()).isEqualTo(split);
    }

    @ParameterizedTest
    @CsvSource({
        "3 3 0 0 0, FOLLOWER LEADER,                          true",
        "3 3 0 0 0, LOOKING LOOKING,                          false",
        "3 3 0 0 0, FOLLOWER FOLLOWER,                        false",
        "3 0 0 0 0, LEADER,                                   false",
        "3 3 3 0 0, FOLLOWER LEADER SILENT,                   false",
        "3 3 3 0 0, FOLLOWER LEADER LEADER,                   false",
        "3 3 3 0 0, FOLLOWER LEADER LOOKING,                  false",
        "3 3 5 0 0, FOLLOWER LEADER LOOKING,                  true",
        "3 3 5 5 5, FOLLOWER LEADER LOOKING LOOKING LOOKING,  false",
        "3 3 5 5 5, FOLLOWER LEADER LEADER FOLLOWER FOLLOWER, true"
    })
    void serversHaveSettledOnceNoneCanJoinOrElect(String lengths, String roles, boolean settled) {
        List<ServerSight> servers = new ArrayList<>();
        for (String role : roles.split(" ", -1)) {
            servers.add(new ServerSight(
                    NodeId.zk(servers.size() + 1), Condition.RUNNING, Role.valueOf(role), Optional.empty()));
        }

        assertThat(lists(lengths).haveSettled(new Observation(Instant.EPOCH, servers)))
                .isEqualTo(settled);
    }

    /** Each server lists so many servers, from zk1 on. */
    private static ServerLists lists(String lengths) {
        Map<String, List<String>> lists = new TreeMap<>();
        for (String length : lengths.split(" ", -1)) {
            lists.put(
                    ServerLists.ALL_SERVERS.get(lists.size()),
                    ServerLists.ALL_SERVERS.subList(0, Integer.parseInt(length)));
        }
        return new ServerLists(lists);
    }
}
