package quorumbook.labs;

import java.util.Set;
import quorumbook.labs.cluster.Capability;

/** What a {@link Lab} needs from the machine that runs it. The defaults suit most exercises. */
public interface LabRequirements {
    /** The default of {@link #trafficMegabytes}. */
    int TRAFFIC_MEGABYTES = 128;

    /** What the exercise does to servers, such as killing them. It does not begin in a runtime that lacks one of these. */
    default Set<Capability> demands() {
        return Set.of();
    }

    /** How many copies of the learner's own program the trial runs at once: their JVMs are started ahead. */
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
     * The space that the trial needs on the servers' disk, if it is more than a few megabytes. With less, it is not run. Its
     * checks are then unknown, and name the limit.
     */
    default int diskMegabytes() {
        return 0;
    }

    /** The same for the files and connections that the trial has open at once. */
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
