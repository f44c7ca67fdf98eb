package quorumbook.repl.ide;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import quorumbook.labs.Attempt;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.Ensemble;

/** Prepares an exercise's cluster for a program that the learner runs or debugs in the IDE. */
public final class DebugLab {
    /** The server raises every client's session timeout to this value, even if the learner's code asks for 10 s. */
    public static final Duration SESSION_TIMEOUT = Duration.ofMinutes(5);

    private DebugLab() {}

    /** The same cluster, with a session timeout that is long enough for a ZooKeeper session to survive a stop at a breakpoint. */
    public static ClusterSpec withLongSessions(ClusterSpec spec) {
        long millis = SESSION_TIMEOUT.toMillis();
        return spec instanceof Ensemble ensemble
                ? ensemble.with(
                        ensemble.settings().with("minSessionTimeout", millis).with("maxSessionTimeout", millis))
                : spec;
    }

    /** Writes the addresses and values for the project's {@code Workbook} class. The file is removed when this JVM exits. */
    public static void publish(Attempt attempt, IdeProject project) throws IOException {
        Map<String, String> values = new HashMap<>();
        values.put("pid", Long.toString(ProcessHandle.current().pid()));
        values.put("connectString", attempt.cluster().connectString());
        values.put("bootstrapServers", attempt.cluster().bootstrapServers());
        attempt.given().values().forEach((name, value) -> values.put("given." + name, value));
        Path file = project.managedFile("lab.properties");
        file.toFile().deleteOnExit();
        IdeProject.store(file, values);
    }
}
