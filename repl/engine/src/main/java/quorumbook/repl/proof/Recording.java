package quorumbook.repl.proof;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A stored live run, with the inputs that it was made from. */
public record Recording(Inputs inputs, AnswerRun run) {
    /**
     * The inputs of a run. The exercise's revision is stored in the history.
     *
     * @param answer see {@link Answer#digest()}
     * @param code see {@link Answer#codeDigest()}; absent before 1.6.0
     * @param servers the version of each kind of server in the exercise's cluster. A newer server does not make the recording stale,
     *     because a recording tests the checks, and they must still judge older histories.
     */
    public record Inputs(String answer, Optional<String> code, Map<String, String> servers) {
        public Inputs {
            servers = new TreeMap<>(servers);
        }

        boolean match(Answer current) {
            return answer.equals(current.digest()) || code.equals(Optional.of(current.codeDigest()));
        }
    }
}
