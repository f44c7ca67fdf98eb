package quorumbook.repl.ide;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import quorumbook.labs.Report;
import quorumbook.repl.attempt.command.Verdicts;

/** Writes a report for the generated JUnit tests, as a properties file, which they can read without a library. */
public final class CheckResults {
    private CheckResults() {}

    public static void write(Report report, Path file) throws IOException {
        Map<String, String> values = new HashMap<>();
        values.put(
                "checks",
                report.judged().stream().map(each -> each.check().id()).collect(Collectors.joining(",")));
        for (Report.Judged each : report.judged()) {
            Report alone = new Report(report.lab(), report.seed(), List.of(each), report.history());
            values.put(each.check().id() + ".verdict", each.verdict().word());
            values.put(each.check().id() + ".message", Verdicts.claims(alone).translatedText());
        }
        IdeProject.store(file, values);
    }
}
