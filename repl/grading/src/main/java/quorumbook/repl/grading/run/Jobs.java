package quorumbook.repl.grading.run;

import java.lang.management.ManagementFactory;

/**
 * How many submissions of a class are graded in parallel. A job grades one submission at a time, on its own cluster.
 *
 * @param count the maximum number of jobs, for any exercise
 * @param haveSpares whether each job starts a spare cluster in advance, for its next submission
 */
public record Jobs(int count, boolean haveSpares) {
    /** The memory of one job: the largest cluster, the learner's programs, and the job's share of the grader's own memory. */
    private static final long MEMORY_PER_JOB = 1200L << 20;

    private static final long RESERVED_MEMORY = 800L << 20;

    /** The default for this number of tasks on this machine. */
    public static Jobs byDefault(int tasks) {
        return byDefault(tasks, processors(), jobsThatFitInMemory());
    }

    /** One job for each processor, if memory allows. That finishes a class soonest, although jobs then wait for spare clusters. */
    static Jobs byDefault(int tasks, int processors, long jobsThatFit) {
        return requested(onePerProcessor(processors, jobsThatFit), tasks, jobsThatFit);
    }

    /** Uses the number of jobs that the user has requested. */
    public static Jobs requested(int jobs, int tasks) {
        return requested(jobs, tasks, jobsThatFitInMemory());
    }

    /** The jobs get spare clusters if there are more tasks than jobs, and the memory is enough for two clusters for each job. */
    static Jobs requested(int jobs, int tasks, long jobsThatFit) {
        return new Jobs(jobs, tasks > jobs && 2L * jobs <= jobsThatFit);
    }

    /** The number of jobs for this machine: one for each processor, limited by the memory. */
    public static int forThisMachine() {
        return onePerProcessor(processors(), jobsThatFitInMemory());
    }

    private static int onePerProcessor(int processors, long jobsThatFit) {
        return (int) Math.max(1, Math.min(processors, jobsThatFit));
    }

    private static int processors() {
        return Runtime.getRuntime().availableProcessors();
    }

    /** How many jobs fit into the memory; one for each processor if its size is unknown. */
    private static long jobsThatFitInMemory() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.OperatingSystemMXBean system
                ? (system.getTotalMemorySize() - RESERVED_MEMORY) / MEMORY_PER_JOB
                : processors();
    }
}
