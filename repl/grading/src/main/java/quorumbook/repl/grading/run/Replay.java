package quorumbook.repl.grading.run;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.Report;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.CheckResult;
import quorumbook.repl.grading.result.Outcome;

/** Compares a stored result with the report from judging its history again. */
public final class Replay {
    private Replay() {}

    /** One sentence for each check whose verdict has changed, and for each check that was added or removed. */
    public static List<String> changes(AttemptResult stored, Report now) {
        Map<String, String> before = new LinkedHashMap<>();
        for (CheckResult check : stored.checks()) {
            before.put(check.id(), word(check.verdict()));
        }
        List<String> changes = new ArrayList<>();
        for (Report.Judged judged : now.judged()) {
            String id = judged.check().id();
            String was = Optional.ofNullable(before.remove(id)).orElse("not judged");
            if (!was.equals(judged.verdict().word())) {
                changes.add(id + ": " + was + " then, " + judged.verdict().word() + " now");
            }
        }
        before.forEach((id, was) -> changes.add(id + ": " + was + " then, no such check now"));
        return changes;
    }

    private static String word(Outcome outcome) {
        return outcome.name().toLowerCase(Locale.ROOT);
    }
}
