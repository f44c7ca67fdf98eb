package quorumbook.repl.grade;

import java.lang.management.ManagementFactory;

/** How many submissions this machine can judge side by side. */
public final class Jobs {
    /** A cluster of the largest shape, the learner's programs, and our share of them. */
    private static final long MEMORY_OF_ONE = 1200L << 20;

    private static final long MEMORY_OF_THE_REST = 800L << 20;

    private Jobs() {}

    /** Whether each of so many jobs has a spare cluster: if it may have another paper to judge, and the memory holds both. */
    public static boolean haveSpares(int jobs, int papers) {
        return papers > jobs && 2L * jobs <= fitting();
    }

    /** One for each processor, as far as the memory goes. */
    public static int here() {
        return (int) Math.max(1, Math.min(Runtime.getRuntime().availableProcessors(), fitting()));
    }

    /** How many the memory holds; one for each processor if it is not known. */
    private static long fitting() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.OperatingSystemMXBean system
                ? (system.getTotalMemorySize() - MEMORY_OF_THE_REST) / MEMORY_OF_ONE
                : Runtime.getRuntime().availableProcessors();
    }
}
