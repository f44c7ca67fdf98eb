package quorumbook.answers;

import quorumbook.labs.cluster.RuntimeChoice;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.Interpreters;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.file.Places;
import quorumbook.repl.grading.run.Limits;
import quorumbook.repl.grading.run.RunEvidence;
import quorumbook.repl.grading.run.SubmissionRunner;
import quorumbook.repl.runtime.AppContext;

/** The sandbox with everything that a submission needs, kept for all submissions. */
record SandboxBench(AppContext app, SubmissionRunner runner) implements AutoCloseable {
    static SandboxBench begin() {
        AppContext own = AppContext.begin(
                Places.ofThisUser(), RuntimeChoice.of(Sandboxes.servers().name()));
        return new SandboxBench(
                own,
                new SubmissionRunner(
                        own,
                        CourseContent.in(Answers.HOME),
                        (resources, screen) -> Interpreters.sandboxed(own, screen),
                        Limits.defaults()));
    }

    RunEvidence examine(LessonId exercise, String submission, long seed) throws InterruptedException {
        return runner.runOnce(exercise, submission, seed);
    }

    @Override
    public void close() {
        runner.close();
        app.close();
    }
}
