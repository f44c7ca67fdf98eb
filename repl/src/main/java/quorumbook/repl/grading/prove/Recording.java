package quorumbook.repl.grading.prove;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A stored live run, with the inputs that it was made from. */
public record Recording(Inputs inputs, AnswerRun run) {
    /**
     * What a run depends on. When one of them changes, the recording is stale. The exercise's revision is in the history.
     *
     * @param answer see {@link Answer#digest()}
     * @param servers the version of each kind of server in the exercise's cluster
     */
    public record Inputs(String answer, Map<String, String> servers) {
        public Inputs {
            servers = new TreeMap<>(servers);
        }

        /** What is different now, as a clause; empty if nothing is. */
        Optional<String> changeTo(Inputs now) {
            if (!answer.equals(now.answer)) {
                return Optional.of("the answer has changed");
            }
            return servers.equals(now.servers)
                    ? Optional.empty()
                    : Optional.of("it was made with %s, and the servers are now %s".formatted(servers, now.servers));
        }
    }
}
