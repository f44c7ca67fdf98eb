package quorumbook.repl.grading.run;

import java.util.Optional;

/** How one run of a submission ended. Only {@link Judged} may count for or against the learner. */
public sealed interface RunResult {
    /** The report, transcript and logs, if the checks ran. */
    default Optional<RunEvidence> evidence() {
        return Optional.empty();
    }

    record Judged(RunEvidence runEvidence) implements RunResult {
        @Override
        public Optional<RunEvidence> evidence() {
            return Optional.of(runEvidence);
        }
    }

    sealed interface NotJudged extends RunResult {
        /** A sentence for the teacher. */
        String reason();
    }

    /** The checks ran, but an infrastructure failure or a lack of CPU may have changed their verdicts. */
    record Inconclusive(String reason, RunEvidence runEvidence) implements NotJudged {
        @Override
        public Optional<RunEvidence> evidence() {
            return Optional.of(runEvidence);
        }
    }

    /** The cluster could not be prepared, so the submission did not run. */
    record NoServers(String reason) implements NotJudged {}

    /** The runner threw, or did not return in time. */
    record Crashed(String reason) implements NotJudged {}
}
