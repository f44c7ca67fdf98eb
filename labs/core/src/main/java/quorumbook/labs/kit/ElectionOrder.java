package quorumbook.labs.kit;

import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import quorumbook.labs.Bench;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.NodeSpec;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.observe.ElectionLog;

/**
 * Tells whether a server had become a leader or a follower before an action of the learner's. The time in its log cannot tell that,
 * because a server may have another clock. So the history lists, before each action, the lines that were in the logs by then.
 */
public final class ElectionOrder {
    private static final Note<List<String>> LOGGED = Note.words("elections completed so far", " ");

    private ElectionOrder() {}

    /** Call it in {@link quorumbook.labs.Lab#beforeAction}. */
    public static void record(Bench bench) {
        List<String> ids = new ArrayList<>();
        for (NodeSpec server : bench.cluster().spec().nodes()) {
            ElectionLog.ends(bench.cluster().serverLog(server.id()), Instant.now())
                    .forEach(end -> ids.add(lineId(server.id(), end)));
        }
        bench.journal().note(at -> LOGGED.event(at, ids));
    }

    /** @param logged an event from that server's log, in which it began to lead or joined a leader */
    public static boolean wasBefore(Evidence evidence, NodeId server, Event logged, Event action) {
        return evidence.whole()
                .before(action)
                .find(LOGGED)
                .map(ids -> ids.contains(lineId(server, logged.at())))
                // Histories up to 1.10.0 have only the times, and keep their verdicts.
                .orElseGet(() -> logged.at().isBefore(action.at()));
    }

    /** Without the day, which a log line does not have. */
    private static String lineId(NodeId server, Instant logged) {
        return server + "@" + LocalTime.ofInstant(logged, ZoneOffset.UTC);
    }
}
