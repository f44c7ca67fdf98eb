package quorumbook.labs.kit;

import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.History;

/**
 * Adapts an exercise's checks to the trial that they judge: to its revision, to an error in its scenario, and to a failure that was charged
 * to a check.
 */
final class TrialChecks {
    private TrialChecks() {}

    static Function<History, Verdict> judge(String id, Judge judge) {
        return history -> {
            Evidence evidence = Evidence.of(history);
            return evidence.lastTrial()
                    .find(TrialNotes.ERROR)
                    .map(why -> Verdict.unknown(why, "see /cluster, then /check again"))
                    .orElseGet(
                            () -> (Phases.isCharged(evidence, id) ? Phases.CHARGED_FAILURE : judge).verdict(evidence));
        };
    }

    /** @param earlierJudges those of the trial's revision, if that is not the current one */
    static Check fitted(Check check, Evidence evidence, Map<String, Judge> earlierJudges) {
        Judge earlier = earlierJudges.get(check.id());
        if (earlier != null) {
            // Drop the headlines, because the earlier judge fails in other ways than they describe.
            return new Check(check.id(), check.claim(), check.kind(), check.needs(), judge(check.id(), earlier));
        }
        // The charged failure ended the trial, perhaps before this check's prerequisite could pass.
        return Phases.isCharged(evidence, check.id()) ? withoutPrerequisite(check) : check;
    }

    static Check withoutPrerequisite(Check check) {
        return new Check(check.id(), check.claim(), check.kind(), Optional.empty(), check.judge(), check.headlines());
    }
}
