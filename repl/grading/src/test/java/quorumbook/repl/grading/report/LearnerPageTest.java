package quorumbook.repl.grading.report;

import static java.time.Instant.EPOCH;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Sentence;
import quorumbook.repl.grading.rubric.Adjustment;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.page.failure.FailurePage;

class LearnerPageTest {
    private static final History HISTORY = new History(
            new Given(1, Map.of()),
            List.of(
                    new Event.Searched(EPOCH, List.of(new Event.SearchedCase("s1", Event.CaseOutcome.FAILED))),
                    new Event.Requested(EPOCH, "copy 1", "create", "/<img>", "", false, true, "ok", Optional.empty()),
                    new Event.Violated(EPOCH, Sentence.of("one"), Sentence.of("two"), Optional.empty()),
                    new Event.Noted(EPOCH, "revision of the partial credit", "0"),
                    new Event.Noted(EPOCH, "requests in silence", "9")));
    private static final Scored SCORED = Handmade.scored(new Handmade("ada", "zookeeper/lock")
                    .pass("it-locks")
                    .fail("one-znode", "one", "two", 2)
                    .fail("no-polling", "0", "9", 4)
                    .done())
            .get(0);

    @TempDir
    Path out;

    @Test
    void theOneFileHoldsItsFailingCasesAndLinksToNoOther() throws IOException {
        assertThat(page(SCORED))
                .contains("popovertarget=\"zookeeper-lock-case-1\"", "id=\"zookeeper-lock-case-1\"")
                .contains("Sequence diagram", FailurePage.scriptHash())
                .doesNotContain("<img>")
                .doesNotContainPattern("href=\"[^#]");
        assertThat(out.resolve("learners").toFile().list()).containsExactly("ada.html");
    }

    @Test
    void pointsAndCommentsComeFirstAndPassedChecksAreFolded() throws IOException {
        assertThat(page(SCORED.with(Adjustment.NONE.withMark("A good start", "overrides.csv:2", List.of()))))
                .containsSubsequence(
                        "of 10.00 points",
                        "A good start",
                        "<main>",
                        "What cost points",
                        "<details><summary>Passed checks: 1 of 3",
                        "it locks");
    }

    @Test
    void failedChecksCostNothingIfTheTeacherGivesAllPoints() throws IOException {
        assertThat(page(new Scored(SCORED.result(), SCORED.points().setTo(BigDecimal.TEN), Adjustment.NONE)))
                .contains("What the checks found")
                .doesNotContain("What cost points");
    }

    @Test
    void anInternalNoteIsShownOnlyAsEvidence() throws IOException {
        assertThat(page(SCORED)).contains("requests in silence = 9").doesNotContain("revision of");
    }

    private String page(Scored scored) throws IOException {
        return Files.readString(Handmade.writePages(out, List.of(scored), any -> Optional.of(HISTORY), Optional.empty())
                .get(1));
    }
}
