package quorumbook.repl.grading.run;

import java.lang.management.ManagementFactory;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.ClusterSpec.Initially;
import quorumbook.labs.reset.Reset;

/**
 * How many submissions of a class are graded in parallel.
 *
 * @param all the maximum number of jobs, for any exercise
 * @param haveSpares whether each job has a spare cluster
 */
public record Jobs(int all, boolean haveSpares) {
    /** The memory of one job: the largest cluster, the learner's programs, and the job's share of the grader's own memory. */
    private static final long MEMORY_OF_ONE = 1200L << 20;

    private static final long MEMORY_OF_THE_REST = 800L << 20;

    /** The default for this number of tasks on this machine. */
    public static Jobs usual(int papers) {
        return usual(papers, processors(), fitting());
    }

    /** A job for each processor finishes a class soonest, even though the jobs then wait for their spare clusters. */
    static Jobs usual(int papers, int processors, long fitting) {
        return asked(oneForEach(processors, fitting), papers, fitting);
    }

    /** The jobs for a number that the user has requested, for any exercise. */
    public static Jobs asked(int jobs, int papers) {
        return asked(jobs, papers, fitting());
    }

    /** The jobs get spare clusters if there are more tasks than jobs, and the memory is enough for two clusters for each job. */
    static Jobs asked(int jobs, int papers, long fitting) {
        return new Jobs(jobs, papers > jobs && 2L * jobs <= fitting);
    }

    /** Whether a cluster of this kind cannot be reset after a submission, and the next submission needs running servers. */
    public static boolean spoilsServers(ClusterSpec shape) {
        return Reset.blocker(shape).isPresent() && shape.initially() == Initially.RUNNING;
    }

    /** The number of jobs for this machine: one for each processor, limited by the memory. */
    public static int here() {
        return oneForEach(processors(), fitting());
    }

    private static int oneForEach(int processors, long fitting) {
        return (int) Math.max(1, Math.min(processors, fitting));
    }

    private static int processors() {
        return Runtime.getRuntime().availableProcessors();
    }

    /** How many jobs fit into the memory; one for each processor if its size is unknown. */
    private static long fitting() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.OperatingSystemMXBean system
                ? (system.getTotalMemorySize() - MEMORY_OF_THE_REST) / MEMORY_OF_ONE
                : processors();
    }
}
