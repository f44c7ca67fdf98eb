package quorumbook.repl.attempt;

import java.time.Duration;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.NodeId;
import quorumbook.repl.engine.result.Result;
import quorumbook.repl.engine.shell.Variable;

/** A circumstance of a typed line that its text does not show. A hand-in needs these to replay the line. */
public sealed interface Fact {
    /** The servers had settled since the previous line. */
    record AfterRest() implements Fact {}

    /** A server had deleted that znode by itself: an empty container, an idle TTL znode, or one of an expired session. */
    record AfterExpiry(String path) implements Fact {}

    /** A check had returned that server from that condition to running. */
    record AfterRepair(NodeId server, Condition from) implements Fact {}

    /** The line reported an error. */
    record Failed() implements Fact {}

    /** The learner stopped the line with Ctrl-C. */
    record Stopped(Duration after) implements Fact {}

    /** One of the line's snippets showed a value under a name such as {@code $5}. */
    record Named(Result.Value value) implements Fact {}

    /** The line uses a name such as {@code $5} from an earlier attempt or lesson. */
    record Inherited(Variable variable) implements Fact {}

    /** The id of the session of {@code zk} in Java. */
    record InSession(long id) implements Fact {}
}
