package quorumbook.labs;

import java.util.Set;
import quorumbook.labs.cluster.Capability;

/** What a {@link Lab} needs from the machine that runs it. The defaults suit most exercises. */
public interface LabRequirements {
    /** The default of {@link #trafficMegabytes}. */
    int TRAFFIC_MEGABYTES = 128;

    /** The capabilities that the exercise needs, such as killing a server. It does not start in a runtime that lacks one of them. */
    default Set<Capability> demands() {
        return Set.of();
    }

    /** How many workers of the learner's program the trial runs at once. That many JVMs are started in advance. */
    default int programs() {
        return 0;
    }

    /**
     * The sandbox's limit on the traffic of one attempt, in which large requests to ZooKeeper count 16 times. The default is
     * 128. Override it if a right answer writes megabytes.
     */
    default int trafficMegabytes() {
        return TRAFFIC_MEGABYTES;
    }

    /**
     * The space that the trial needs on the servers' disk, if it is more than a few megabytes. With less free space, the trial is not run.
     * Its checks are then unknown, and name the limit.
     */
    default int diskMegabytes() {
        return 0;
    }

    /** Like {@link #diskMegabytes}, for the number of files and connections that the trial has open at once. */
    default int openFiles() {
        return 0;
    }

    /**
     * Whether checks compare timings, so that unknown is the right verdict for any answer on a noisy machine. {@code grade}
     * then runs no other submission beside this one. Compare with a baseline from the same trial.
     */
    default boolean comparesTimings() {
        return false;
    }

    /**
     * The least time that an attempt takes.
     *
     * @deprecated nothing reads it; do not override it
     */
    @Deprecated
    default Floor floor() {
        return Floor.none();
    }
}
