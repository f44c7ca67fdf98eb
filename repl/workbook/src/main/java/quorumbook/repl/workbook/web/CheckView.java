package quorumbook.repl.workbook.web;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.ExperimentResult;
import quorumbook.labs.kit.Headline;
import quorumbook.labs.text.Texts;
import quorumbook.repl.attempt.ComparedReport;
import quorumbook.repl.attempt.command.Timelines;
import quorumbook.repl.page.Part;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.failure.FailedCheck;
import quorumbook.repl.page.timeline.FailureDetails;

/** The result of the last check on the live page. A failed claim links to the frame (the recorded cluster state) in which it failed. */
public record CheckView(String outcome, String summary, List<Span> progress, List<Claim> claims, int skipped) {
    /**
     * One claim of the check.
     *
     * @param details pairs of a label and a text, such as "expected" and the expected value
     * @param frame the id of the frame in which the claim failed, if that frame is still retained
     * @param hasCase whether the failing fault-search case that the page shows belongs to this claim
     */
    public record Claim(
            String outcome,
            String symbol,
            String text,
            List<Map.Entry<String, Span>> details,
            OptionalLong frame,
            boolean hasCase) {
        private Claim with(QuestionNames names) {
            List<Map.Entry<String, Span>> named = details.stream()
                    .map(row -> Map.entry(row.getKey(), names.replaceIdsIn(row.getValue())))
                    .toList();
            return new Claim(outcome, symbol, names.replaceIdsIn(text), named, frame, hasCase);
        }
    }

    /** The claims that have passed if {@code havePassed} is true, and otherwise the rest. */
    public List<Claim> claims(boolean havePassed) {
        return claims.stream()
                .filter(claim -> claim.outcome().equals("pass") == havePassed)
                .toList();
    }

    /**
     * @param checkEnd when the check ended; used as the time of a failure that names no event
     * @param failedCheck the check whose failing fault-search case the page shows
     */
    static CheckView of(
            ComparedReport result,
            List<Frame> frames,
            Optional<Instant> checkEnd,
            Optional<FailedCheck> failedCheck,
            QuestionNames names) {
        Report report = result.report();
        String summary = switch (report.outcome()) {
            case PASS ->
                report.extended().isPresent() ? "Solved, and the extended check has passed too" : Texts.of("Solved");
            case FAIL -> report.isSolved() ? "Solved, but the extended check failed" : "Not yet";
            default -> report.isSolved() ? "Solved, but the extended check has no result" : "No result";
        };
        List<Claim> claims = report.judged().stream()
                .filter(each -> !(each.verdict() instanceof Verdict.Skipped))
                // Failures first, because the panel is small.
                .sorted(Comparator.comparing(each -> each.verdict().outcome() != report.outcome()))
                .map(each -> claim(report, each, frameOf(report, each, frames, checkEnd), failedCheck)
                        .with(names))
                .toList();
        List<Span> progress = result.progress().parts().stream()
                .flatMap(part -> part instanceof Part.Line line ? line.spans().stream() : Stream.<Span>empty())
                .toList();
        return new CheckView(
                report.outcome().name().toLowerCase(Locale.ROOT),
                summary,
                progress,
                claims,
                report.judged().size() - claims.size());
    }

    private static Claim claim(
            Report report, Report.Judged judged, OptionalLong frame, Optional<FailedCheck> failedCheck) {
        String text = judged.check().claim();
        Verdict verdict = judged.verdict();
        if (verdict instanceof Verdict.Fail fail) {
            Headline headline = Headline.of(report, judged);
            boolean hasCase = failedCheck.map(FailedCheck::events).equals(Optional.of(fail.events()));
            return new Claim("fail", "✗", headline.text(), details(report, fail, headline, hasCase), frame, hasCase);
        }
        if (verdict instanceof Verdict.Unknown unknown) {
            return new Claim(
                    "unknown",
                    "?",
                    text,
                    List.of(
                            Map.entry("unknown", Span.plain(unknown.why())),
                            Map.entry("next", Span.plain(unknown.next()))),
                    OptionalLong.empty(),
                    false);
        }
        if (report.passesLate(judged)) {
            String late = Texts.of("right, but answered after the experiment: {0}", text);
            return new Claim("pass", "~", late, List.of(), OptionalLong.empty(), false);
        }
        List<Map.Entry<String, Span>> results = ExperimentResult.in(verdict).stream()
                .map(result -> Map.entry(Texts.of("result"), Span.plain(result.text())))
                .toList();
        return new Claim("pass", "✓", text, results, OptionalLong.empty(), false);
    }

    private static List<Map.Entry<String, Span>> details(
            Report report, Verdict.Fail fail, Headline headline, boolean hasCase) {
        List<Map.Entry<String, Span>> rows = new ArrayList<>();
        if (headline.showsExpected()) {
            rows.add(Map.entry("expected", Span.plain(fail.expected())));
        }
        rows.add(Map.entry("actual", Span.plain(fail.actual())));
        FailureDetails.of(report.history(), fail.events(), FailureDetails.Size.SCREEN)
                .rows()
                .forEach(row -> rows.add(Map.entry(row.label(), Span.plain(row.text()))));
        boolean isOnPage =
                fail.see().startsWith("/predict ") || (hasCase && fail.see().equals("/timeline"));
        if (!isOnPage) {
            rows.add(Map.entry("see", Span.command(fail.see())));
        }
        return rows;
    }

    /** The last frame that is not later than the failure's last event. */
    private static OptionalLong frameOf(
            Report report, Report.Judged judged, List<Frame> frames, Optional<Instant> checkEnd) {
        List<Event> events = Timelines.eventsToShow(report, judged);
        if (events.isEmpty() && !report.evidence(judged).isEmpty()) {
            return OptionalLong.empty();
        }
        Instant moment = events.stream()
                .map(Event::at)
                .max(Comparator.naturalOrder())
                .or(() -> checkEnd)
                .or(() -> report.history().events().stream().map(Event::at).max(Comparator.naturalOrder()))
                .orElse(Instant.MIN);
        return frames.stream()
                .filter(frame -> !frame.at().isAfter(moment))
                .max(Comparator.comparing(Frame::at).thenComparing(Frame::id))
                .map(frame -> OptionalLong.of(frame.id()))
                .orElse(OptionalLong.empty());
    }
}
