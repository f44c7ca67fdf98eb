package quorumbook.repl.ide;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import quorumbook.labs.Report;
import quorumbook.labs.kit.Message;
import quorumbook.labs.output.SourceLine;
import quorumbook.repl.attempt.command.Verdicts;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.input.JavaFile;
import quorumbook.repl.page.failure.FailurePage;

/** Writes the verdicts of the checks to a properties file, which the generated JUnit tests can read without a library. */
public final class CheckResults {
    private static final int MAX_FRAMES = 10;

    private CheckResults() {}

    /** @param page the HTML file that explains a failure; it is linked from the first failed check for which such a page can be built */
    public static void write(Report report, Optional<Path> page, Path file) throws IOException {
        Map<String, String> values = new HashMap<>();
        values.put(
                "checks",
                report.judged().stream().map(each -> each.check().id()).collect(Collectors.joining(",")));
        Optional<String> link = page.map(each -> Translator.current().text(FailurePage.link(each)));
        for (Report.Judged each : report.judged()) {
            String id = each.check().id();
            Report singleCheckReport = new Report(report.lab(), report.seed(), List.of(each), report.history());
            values.put(id + ".verdict", each.verdict().word());
            values.put(
                    id + ".claim",
                    Translator.current().text(Message.of(each.check().claim())));
            values.put(id + ".headline", Translator.current().text(Message.of(Verdicts.heading(report, each))));
            values.put(id + ".message", Verdicts.claims(singleCheckReport).translatedText());
            Optional<FailurePage> failure = FailurePage.of(singleCheckReport, List.of());
            if (failure.isPresent()) {
                values.put(id + ".frames", frames(failure.get().lines()));
                link.ifPresent(text -> values.put(id + ".page", text));
                link = Optional.empty();
            }
        }
        IdeProject.store(file, values);
    }

    private static String frames(List<SourceLine> lines) {
        return lines.stream()
                .filter(line -> line.line() > 0 && line.file().endsWith(JavaFile.SUFFIX))
                .limit(MAX_FRAMES)
                .map(line ->
                        (line.method().isEmpty() ? "<init>" : line.method()) + "\t" + line.file() + "\t" + line.line())
                .collect(Collectors.joining("\n"));
    }
}
