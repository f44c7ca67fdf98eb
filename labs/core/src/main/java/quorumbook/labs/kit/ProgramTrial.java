package quorumbook.labs.kit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.ExtendedCheck;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;

/** What {@link Exercise.Builder} collects about a program, and the trial and checks that follow from it. */
final class ProgramTrial {
    final Map<String, String> headlines = new LinkedHashMap<>();
    final List<Search> extended = new ArrayList<>();
    List<Claim> claims = List.of();
    List<Search> searches = List.of();
    Exercise.Step<Trial> script = trial -> {};
    Optional<Project> project = Optional.empty();

    List<Check> checks() {
        return ProgramChecks.of(claims, searches, headlines);
    }

    Optional<Check> extendedCheck() {
        return ProgramChecks.extended(claims, searches, extended, headlines);
    }

    /** Those of the first claim that has any. The program can be checked without the methods of a later one. */
    Optional<String> firstSignatures() {
        return signatures().findFirst();
    }

    Stream<String> signatures() {
        return claims.stream().flatMap(claim -> claim.signatures().stream());
    }

    void run(Trial trial) throws Exception {
        script.run(trial);
        List<Search> requested = trial.bench().isExtendedCheckRequested() ? extended : List.of();
        try (TrialSearches runner = new TrialSearches(trial)) {
            runner.run(searches);
            if (!requested.isEmpty() && beginExtended(trial)) {
                runner.run(requested);
            }
        }
    }

    /** If the ordinary checks pass, ends their part of the history like a whole trial, and returns true. */
    private static boolean beginExtended(Trial trial) {
        Bench bench = trial.bench();
        Event end = Trial.END.event(bench.clock().instant(), Trial.End.WHOLE);
        if (Report.of(trial.lab(), bench.historyWith(List.of(end))).outcome() != Verdict.Outcome.PASS) {
            return false;
        }
        trial.note(Trial.END, Trial.End.WHOLE);
        trial.note(ExtendedCheck.BEGUN, true);
        return true;
    }
}
