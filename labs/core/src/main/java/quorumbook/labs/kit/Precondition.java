package quorumbook.labs.kit;

import quorumbook.labs.Check;
import quorumbook.labs.ScoringRun;

/**
 * What must be true before an {@link Exercise.Builder#experiment experiment} is worth running. If it is not, the trial ends early, and
 * the checks that read the experiment's phases are skipped. So some other check must fail then, and tell the learner why.
 */
@FunctionalInterface
public interface Precondition {
    /** Whether the script may run. Write a lambda for a condition of your own. */
    boolean isMet(Trial trial) throws Exception;

    /** For an experiment that causes its own failures. If a node is down, every check is unknown and names it. */
    static Precondition allNodesRun() {
        return trial -> {
            Replication.requireAllRunning(trial.bench());
            return true;
        };
    }

    /** The learner has predicted the result, which the experiment would give away. A grader's scoring run does not ask for that. */
    @SuppressWarnings("deprecation") // This is its successor.
    static Precondition answered(Question<?>... questions) {
        return trial ->
                trial.isAnswered(questions) || ScoringRun.isIn(trial.bench().history());
    }

    /**
     * These checks pass on what {@code read} records, such as {@link Topics#record}. Keep each check in a constant, and list it
     * in {@link Exercise#checks()} too.
     *
     * @param read records the state that these checks judge
     */
    static Precondition holds(Exercise.Step<Trial> read, Check... checks) {
        return trial -> {
            read.run(trial);
            return trial.holds(checks);
        };
    }
}
