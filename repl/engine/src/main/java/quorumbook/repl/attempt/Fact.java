package quorumbook.repl.attempt;

import java.time.Duration;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.NodeId;
import quorumbook.repl.engine.result.Result;
import quorumbook.repl.engine.shell.Variable;

/** Something that was so when a line ran, and that its text does not say. A hand-in needs these to repeat the line. */
public sealed interface Fact {
    /** The servers had settled since the line before. */
    record AfterRest() implements Fact {}

    /** A server had deleted that znode by itself: an empty container, an idle TTL znode, or one of an expired session. */
    record AfterExpiry(String path) implements Fact {}

    /** A check had brought that server back from that condition. */
    record AfterRepair(NodeId server, Condition from) implements Fact {}

    /** It reported an error. */
    record Failed() implements Fact {}

    /** The learner stopped it with Ctrl-C. */
    record Stopped(Duration after) implements Fact {}

    /** One of its snippets showed a value under a name such as {@code $5}. */
    record Named(Result.Value value) implements Fact {}

    /** It uses a name such as {@code $5} from an earlier attempt or lesson. */
    record Inherited(Variable variable) implements Fact {}

    /** The id of the session of {@code zk} in Java. */
    record InSession(long id) implements Fact {}
}
