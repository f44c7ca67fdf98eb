package quorumbook.repl.grading.run;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;
import quorumbook.labs.Lab;
import quorumbook.labs.Report;
import quorumbook.repl.engine.advice.ProgramWarnings;
import quorumbook.repl.engine.program.LeftOutCode;
import quorumbook.repl.engine.program.TrialLine;

/**
 * What became of one submission.
 *
 * @param transcript what the learner would have seen while it ran, its beginning and its end
 * @param failed the inputs that reported an error, by their number, counted from 1
 * @param limits what was ended because it was too long or too much, a sentence each that begins with {@code limit:}
 * @param trialLines the lines of its program that no worker has run
 * @param took from a ready cluster to the verdict
 * @param spent what that and the time before and after it went into
 * @param serverLogs what each server has written last since the attempt began, unless it passed, by the server's name
 */
public record Examined(
        Report report,
        String transcript,
        SortedMap<Integer, String> failed,
        List<String> limits,
        List<TrialLine> trialLines,
        Duration took,
        Spent spent,
        Map<String, String> serverLogs) {
    public Examined {
        limits = List.copyOf(limits);
        serverLogs = Map.copyOf(serverLogs);
    }

    /** About the code of that submission which the check has not run. Each verdict begins with them, even a pass. */
    public List<String> warnings(String submission, Lab lab) {
        List<String> leftOut =
                lab.programs() > 0 ? LeftOutCode.before(report, submission, trialLines, List.of()) : List.of();
        return Stream.concat(leftOut.stream(), ProgramWarnings.notes(submission, lab).stream())
                .toList();
    }

    Examined with(Spent all) {
        return new Examined(report, transcript, failed, limits, trialLines, took, all, serverLogs);
    }
}
