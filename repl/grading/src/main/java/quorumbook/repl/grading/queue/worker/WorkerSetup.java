package quorumbook.repl.grading.queue.worker;

import java.time.Duration;
import java.util.function.Function;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.grading.queue.GraderVersion;
import quorumbook.repl.grading.run.Results;
import quorumbook.repl.grading.run.Runner;

/**
 * The configuration of a queue worker, and the objects that it needs to judge jobs.
 *
 * @param name unique among the workers of a queue
 * @param slots how many jobs it judges at once
 * @param runners creates a runner with its own clusters, given the time limit for a submission
 */
public record WorkerSetup(
        String name,
        int slots,
        GraderVersion version,
        CourseContent content,
        Results results,
        Function<Duration, Runner> runners) {}
