package quorumbook.repl.engine.jvm;

import java.util.Optional;
import quorumbook.agent.Channel;
import quorumbook.agent.Frame;
import quorumbook.labs.sandbox.ResourceLimit;

/** What is still taken from a JVM. Whoever writes may be a stranger: at the first limit that is reached it is ended. */
final class Allowance {
    /** In bytes: what is not printed makes work here, however short it is. */
    private static final int COST_OF_A_FRAME = 1024;

    /** The agent sends far less, however much a worker prints. */
    private static final long MAX_LOG_BYTES = 64L << 20;

    private final Ground ground;
    private final Bounds bounds;
    private final Runnable kill;
    // Touched by the thread that hears frames alone.
    private long heard;
    private long logged;
    // Touched by the thread that hears standard error alone.
    private long complained;
    private volatile Optional<ResourceLimit> limit = Optional.empty();
    private volatile boolean withdrawn;

    /** @param kill ends the JVM at once */
    Allowance(Ground ground, Runnable kill) {
        this.ground = ground;
        this.bounds = ground.bounds();
        this.kill = kill;
    }

    Bounds bounds() {
        return bounds;
    }

    /** From now on nothing is taken: it is being ended, and that is no fault of its own. */
    void withdraw() {
        withdrawn = true;
    }

    boolean isWithdrawn() {
        return withdrawn;
    }

    /** Whether it is being ended: what it has said before is nobody's any more, and there may be much of it. */
    boolean isOver() {
        return withdrawn || limit.isPresent();
    }

    /** Tells whether the frame may be taken as well. */
    boolean takes(Frame frame) {
        if (frame.channel() == Channel.LOG) {
            logged += frame.payload().length + COST_OF_A_FRAME;
            return mayGoOn(logged <= Math.max(MAX_LOG_BYTES, bounds.mostOutput()), ResourceLimit.OUTPUT);
        }
        boolean printed = frame.channel() == Channel.OUT || frame.channel() == Channel.ERR;
        long before = heard;
        heard += frame.payload().length + (printed ? 0 : COST_OF_A_FRAME);
        if (before <= Bounds.STRANGERS.mostOutput() && heard > Bounds.STRANGERS.mostOutput()) {
            note(ResourceLimit.OUTPUT);
        }
        return mayGoOn(heard <= bounds.mostOutput(), ResourceLimit.OUTPUT);
    }

    /** Records a sandbox's limit without ending the JVM. */
    void note(ResourceLimit reached) {
        ground.noted(reached);
    }

    /** So much more went on to a server, as {@link Gateway#heard} counts it, or came back in long answers. */
    void passed(long cost) {
        mayGoOn(ground.lets(cost), ResourceLimit.TRAFFIC);
    }

    /** So many bytes more were written by the JVM itself. */
    void complained(int bytes) {
        complained += bytes;
        mayGoOn(complained <= bounds.mostOutput(), ResourceLimit.OUTPUT);
    }

    /** Tells the same; where something must not go on, its JVM ends. */
    boolean mayGoOn(boolean goesOn, ResourceLimit otherwise) {
        if (!goesOn) {
            exceeded(otherwise);
        }
        return goesOn;
    }

    synchronized void exceeded(ResourceLimit what) {
        if (limit.isEmpty()) {
            limit = Optional.of(what);
            kill.run();
        }
    }

    /** What was reached first. */
    Optional<ResourceLimit> reached() {
        return limit;
    }
}
