package quorumbook.repl.grading.report;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import quorumbook.repl.grading.report.Gradebook.Exercise;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.CheckResult;
import quorumbook.repl.grading.result.Engine;
import quorumbook.repl.grading.rubric.Scored;

/** What a teacher sees first: how the class stands, whom to look at, and which mistakes were made. */
public record ClassPage(Gradebook book, Optional<KnownMistakes> known) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Why points of a learner are open. An archive that cannot be opened is one case, not one for each exercise. */
    public record OpenCase(String learner, String reason, List<Exercise> exercises) {}

    public List<OpenCase> openCases() {
        Map<List<String>, OpenCase> cases = new LinkedHashMap<>();
        for (Scored each : book.open()) {
            AttemptResult result = each.result();
            String reason = Plain.cut(each.whyOpen()) + (result.again() ? " (second run)" : "");
            OpenCase open = cases.computeIfAbsent(
                    List.of(result.learner(), reason),
                    any -> new OpenCase(result.learner(), reason, new ArrayList<>()));
            if (book.isAssigned(result)) {
                open.exercises().add(new Exercise(result.exercise(), result.title()));
            }
        }
        return List.copyOf(cases.values());
    }

    /** The results for which a line of an overrides file counts. */
    public List<Scored> overridden() {
        return book.learners().stream()
                .flatMap(learner -> book.exercises().stream().flatMap(each -> book.scored(learner, each).stream()))
                .filter(each -> !each.adjustment().source().isEmpty())
                .toList();
    }

    public String about() {
        List<Instant> times =
                book.results().map(AttemptResult::gradedAt).sorted().toList();
        String counts = Document.count(book.learners().size(), "learner") + ", "
                + Document.count(book.exercises().size(), "exercise") + ", "
                + Document.count((int) book.results().count(), "result") + ".";
        return times.isEmpty()
                ? counts
                : counts + " Judged from " + TIME.format(times.get(0)) + " to "
                        + TIME.format(times.get(times.size() - 1)) + ".";
    }

    public String name(String learner) {
        return Plain.cut(book.name(learner), 80);
    }

    public String link(String learner) {
        return ReportPages.LEARNERS + "/" + book.file(learner);
    }

    public String tooltip(AttemptResult result) {
        String failed = WrongAnswers.failed(result).map(CheckResult::id).collect(Collectors.joining(", "));
        return result.exercise() + (failed.isEmpty() ? "" : ": " + failed);
    }

    public List<WrongAnswers.Group> wrongAnswers(Exercise exercise) {
        return WrongAnswers.in(book.of(exercise), known);
    }

    public List<Engine> engines() {
        return book.results().map(AttemptResult::engine).distinct().toList();
    }
}
