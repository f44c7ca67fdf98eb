package quorumbook.labs.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.Test;
import quorumbook.labs.history.Event;
import quorumbook.labs.output.ProgramLog;
import quorumbook.labs.output.SourceLine;

class RequestSourcesTest {
    private static ProgramLog.Request from(int line) {
        return new ProgramLog.Request(
                ZooDefs.OpCode.getData, "/a", false, Optional.of(new SourceLine("read", "", line, "")));
    }

    /** The line of each request that the proxy saw, or 0. */
    private static List<Integer> lines(int seen, ProgramLog.Request... queued) {
        Event request =
                new Event.Requested(Instant.EPOCH, "client", "getData", "/a", "", false, true, "ok", Optional.empty());
        return RequestSources.addTo(Collections.nCopies(seen, request), "client", List.of(queued)).stream()
                .map(event ->
                        ((Event.Requested) event).source().map(SourceLine::line).orElse(0))
                .toList();
    }

    @Test
    void requestsGetTheirLinesInOrder() {
        assertThat(lines(2, from(3), from(7))).containsExactly(3, 7);
    }

    @Test
    void afterADroppedRequestOnlyCertainLinesAreNamed() {
        assertThat(lines(2, from(3), from(7), from(7))).containsExactly(0, 7);
    }

    @Test
    void overlappingRequestsFromDifferentLinesGetNone() {
        assertThat(lines(2, from(3), new ProgramLog.Request(ZooDefs.OpCode.getData, "/a", true, from(7).source())))
                .containsExactly(0, 0);
    }

    @Test
    void noLineIsNamedIfARequestWasNotTraced() {
        assertThat(lines(2, from(3))).containsExactly(0, 0);
    }
}
