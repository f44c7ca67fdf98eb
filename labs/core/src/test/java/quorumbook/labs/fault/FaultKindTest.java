package quorumbook.labs.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import quorumbook.labs.cluster.Endpoint;
import quorumbook.labs.cluster.NodeId;

/** Fails if a fault is reworded so that checks would no longer recognize it. */
@SuppressWarnings("deprecation") // The older API is released, so it stays tested.
class FaultKindTest {

    private static List<FaultKind> kinds(Fault fault) {
        return Stream.of(FaultKind.values())
                .filter(kind -> kind.matches(fault.words()))
                .toList();
    }

    @Test
    void recognizesEachFaultByItsStoredDescription() {
        try (ClientLink link =
                ClientLink.open(NodeId.zk(1), new Endpoint("127.0.0.1", 1), 0, ZooKeeperConversation::new)) {
            assertThat(kinds(new Fault.ClientsCut(link))).containsExactly(FaultKind.CUT_OFF);
            assertThat(kinds(new Fault.SessionCutOff("worker", link, 1))).containsExactly(FaultKind.CUT_OFF);
            assertThat(kinds(new Fault.SessionExpired("worker", 1, new byte[0])))
                    .containsExactly(FaultKind.SESSION_EXPIRED);
            assertThat(kinds(new Fault.LostReply(link, RequestKind.MULTI))).containsExactly(FaultKind.REPLY_LOST);
            assertThat(kinds(new Fault.LostRequest(link, RequestKind.SET_DATA, "")))
                    .containsExactly(FaultKind.WRITE_LOST);
            assertThat(kinds(new Fault.LostRequest(link, RequestKind.MULTI, "")))
                    .containsExactly(FaultKind.WRITE_LOST);
            assertThat(kinds(new Fault.LostRequest(link, RequestKind.GET_DATA, "")))
                    .isEmpty();
        }
    }
}
