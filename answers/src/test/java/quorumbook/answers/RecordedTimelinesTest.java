package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import quorumbook.labs.Report;
import quorumbook.labs.cluster.Proof;
import quorumbook.labs.history.Event;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Part;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.look.DisplayMode;
import quorumbook.repl.page.look.PageWriter;
import quorumbook.repl.page.timeline.ClaimViolation;
import quorumbook.repl.page.timeline.HtmlPage;
import quorumbook.repl.page.timeline.Moment;
import quorumbook.repl.page.timeline.SummaryPage;
import quorumbook.repl.page.timeline.Timeline;
import quorumbook.repl.proof.Answer;

/** What {@code /timeline} shows for every recorded run of every exercise. */
class RecordedTimelinesTest {
    /** Of 24; the typed command, the next prompt and the status line take the others. */
    private static final int ROWS = 21;

    private static final Set<String> VERBS = Set.of("killed", "stopped", "started", "restarted");
    private static final List<DisplayMode> LOOKS = List.of(
            new DisplayMode(DisplayMode.Colours.OFF, DisplayMode.Symbols.GLYPHS, DisplayMode.Redrawing.IN_PLACE),
            new DisplayMode(DisplayMode.Colours.OFF, DisplayMode.Symbols.WORDS, DisplayMode.Redrawing.APPEND_ONLY),
            DisplayMode.plain());

    @TestFactory
    Stream<DynamicTest> theKeyMomentsAreOnOneScreen() {
        return Answers.sample().stream()
                .filter(answer -> Files.exists(answer.recordingFile()))
                .map(answer -> dynamicTest(answer.id(), () -> check(answer)));
    }

    private static void check(Answer answer) throws IOException {
        Report report = Report.of(answer.lab(), Answers.recording(answer).run().history());
        List<ClaimViolation> breaks = report.judged().stream()
                .map(each -> new ClaimViolation(each.check().claim(), report.evidence(each)))
                .filter(each -> !each.events().isEmpty())
                .toList();
        Timeline timeline = Timeline.of(report.history(), breaks);
        Page page = SummaryPage.of(timeline);

        for (DisplayMode displayMode : LOOKS) {
            assertThat(new PageWriter(displayMode).rows(page, 80))
                    .hasSizeLessThanOrEqualTo(ROWS)
                    .allMatch(row -> row.columns() <= 80);
        }
        breaks.forEach(each -> assertShowsBreak(timeline, page, each));
        if (page.plainText().matches("(?s).*Left out: \\d+ server stop.*")) {
            assertThat(page.plainText()).contains("/timeline --all");
        } else {
            timeline.moments().forEach(moment -> assertShowsServerActions(timeline, page, moment));
        }
    }

    /** A failed check names its first moment at the prompt, and a report links to any of its moments. */
    private static void assertShowsBreak(Timeline timeline, Page page, ClaimViolation broken) {
        List<Integer> numbers = timeline.moments().stream()
                .filter(moment -> moment.failedClaims().contains(broken.claim()))
                .map(Moment::number)
                .toList();
        assertThat(rows(page)).as(broken.claim()).containsKey(numbers.get(0));
        assertThat(HtmlPage.of(timeline, "The attempt"))
                .contains(numbers.stream().map("id=\"p%d\""::formatted).toList());
    }

    /** Actions on several servers share the row of the first, so the row may be a little earlier than the action. */
    private static void assertShowsServerActions(Timeline timeline, Page page, Moment moment) {
        Event event = moment.events().get(0);
        for (Proof proof :
                proofs(event).filter(each -> VERBS.contains(each.verb())).toList()) {
            String action = event instanceof Event.Inflicted inflicted ? inflicted.fault() : proof.verb();
            Stream<String> nearby = rows(page).entrySet().stream()
                    .filter(row -> row.getKey() <= moment.number())
                    .filter(row -> timeline.moments()
                            .get(row.getKey() - 1)
                            .at()
                            .isAfter(moment.at().minus(Duration.ofSeconds(10))))
                    .map(Map.Entry::getValue);
            assertThat(nearby)
                    .as("moment %d: %s", moment.number(), moment.description())
                    .anyMatch(text -> text.contains(moment.description())
                            || (text.contains(proof.node().toString()) && text.contains(action)));
        }
    }

    private static Stream<Proof> proofs(Event event) {
        if (event instanceof Event.Done done) {
            return Stream.of(done.proof());
        }
        if (event instanceof Event.Inflicted inflicted) {
            return inflicted.proofs().stream();
        }
        return event instanceof Event.Healed healed ? healed.proofs().stream() : Stream.empty();
    }

    /** The text of each row by its moment number. */
    private static Map<Integer, String> rows(Page page) {
        return ((Part.Lanes) page.parts().get(0))
                .rows().stream()
                        .filter(row -> !row.lead().isEmpty())
                        .collect(Collectors.toMap(
                                row -> Integer.valueOf(row.lead().get(0).text().strip()),
                                row -> row.text().stream().map(Span::text).collect(Collectors.joining())));
    }
}
