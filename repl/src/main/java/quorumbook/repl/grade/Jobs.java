package quorumbook.repl.grade;

import java.lang.management.ManagementFactory;

/** How many submissions this machine can judge side by side. */
public final class Jobs {
    /** A cluster of the largest shape, the learner's programs, and our share of them. */
    private static final long MEMORY_OF_ONE = 1200L << 20;

    private static final long MEMORY_OF_THE_REST = 800L << 20;

    private Jobs() {}

    /**
     * Whether so many jobs leave room for a spare cluster each. To start one is as much work as a job: where all processors
     * have theirs, it would only slow down the submissions that are being judged.
     */
    public static boolean leaveRoomForSpares(int jobs) {
        return jobs <= here() / 2;
    }

    /** One for each processor, as far as the memory goes. */
    public static int here() {
        int processors = Runtime.getRuntime().availableProcessors();
        if (ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.OperatingSystemMXBean system) {
            long fitting = (system.getTotalMemorySize() - MEMORY_OF_THE_REST) / MEMORY_OF_ONE;
            return (int) Math.max(1, Math.min(processors, fitting));
        }
        return processors;
    }
}
