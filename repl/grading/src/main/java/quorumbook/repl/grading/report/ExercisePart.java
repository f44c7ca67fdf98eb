package quorumbook.repl.grading.report;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.Headline;
import quorumbook.labs.text.Texts;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.CheckResult;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.rubric.Adjustment;
import quorumbook.repl.grading.rubric.Score;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.page.failure.FailurePage;
import quorumbook.repl.page.timeline.ClaimViolation;
import quorumbook.repl.page.timeline.CounterexampleText;
import quorumbook.repl.page.timeline.FailureDetails;
import quorumbook.repl.page.timeline.HtmlTimeline;
import quorumbook.repl.page.timeline.Moment;
import quorumbook.repl.page.timeline.OutputText;
import quorumbook.repl.page.timeline.Timeline;

/** The report's section for one learner and exercise: the points, the checks with their failing cases, and the details of the run. */
public final class ExercisePart {
    /** If a timeline has more moments (numbered entries) than this, consecutive acknowledged operations are merged. */
    private static final int MERGE_THRESHOLD = 200;
    /** A timeline with more moments even after merging is not drawn, because it would be unreadable and slow in a browser. */
    private static final int MAX_MOMENTS = 800;

    private static final int MAX_LINKS = 5;
    private static final int MAX_LIMITS = 20;
    private static final int MAX_OUTPUT_LENGTH = 20_000;
    private static final int MAX_CODE_LENGTH = 40_000;

    private final Scored scored;
    private final AttemptResult result;
    private final Stored stored;
    private final Gradebook.Exercise exercise;
    private final List<CheckResult> checks;
    private final Map<CheckResult, FailurePage> failingCases = new LinkedHashMap<>();
    private final Optional<Timeline> timeline;

    ExercisePart(Gradebook.Exercise exercise, Scored scored, Stored stored) {
        this.exercise = exercise;
        this.scored = scored;
        this.result = scored.result();
        this.stored = stored;
        this.checks = stored.checksOf(result);
        this.timeline = stored.history().map(this::timeline).filter(each -> !each.isEmpty());
        for (CheckResult check : checks(Outcome.FAIL)) {
            stored.failurePage(exercise.id(), check).ifPresent(page -> failingCases.put(check, page));
        }
    }

    public Gradebook.Exercise exercise() {
        return exercise;
    }

    public String title() {
        return UntrustedText.cut(Texts.of(exercise.title()), 200);
    }

    public Scored scored() {
        return scored;
    }

    public Score score() {
        return Score.of(scored);
    }

    /** Whether the exercise passed and has no teacher's mark. A mark or comment may refer to the code, which must then be visible. */
    public boolean isFlawless() {
        return result.verdict() == Outcome.PASS && !scored.isMarked();
    }

    public boolean checksCostPoints() {
        boolean checksDecide = !scored.needsReview() && !scored.is(Adjustment.Flag.OVERRIDDEN);
        return checksDecide && score().earned().compareTo(score().max()) < 0;
    }

    /** Whether a failed check earns partial credit, before a cap, a late penalty or the teacher changes the points. */
    public boolean earnsPoints(CheckResult check) {
        return check.partial().filter(share -> share.right() > 0).isPresent();
    }

    /** The checks with these verdicts, in the order of the arguments. */
    public List<CheckResult> checks(Outcome... verdicts) {
        return Stream.of(verdicts)
                .flatMap(verdict -> checks.stream().filter(check -> check.verdict() == verdict))
                .toList();
    }

    /** Whether an earlier check failed in the same way. The details must match too, as equal messages can follow different exceptions. */
    public boolean repeatsEvidence(CheckResult check) {
        return check.sameFailuresBefore(checks).stream()
                .anyMatch(earlier -> details(earlier).equals(details(check)));
    }

    public Headline headline(CheckResult failed) {
        return stored.headline(failed);
    }

    public List<String> limits() {
        return result.limits().stream()
                .limit(MAX_LIMITS)
                .map(stored.translatableNote())
                .toList();
    }

    public Optional<String> trouble() {
        return result.trouble().map(stored.translatableNote());
    }

    public Optional<String> submission() {
        return stored.submission().map(code -> UntrustedText.cut(code, MAX_CODE_LENGTH));
    }

    /** The events at which the check failed, as text; empty if there are none to show. */
    public String example(CheckResult check) {
        return stored.history()
                .map(history -> CounterexampleText.of(history, check.events(), CounterexampleText.PAGE_ROWS)
                        .text())
                .orElse("");
    }

    public Map<CheckResult, FailurePage> failingCases() {
        return failingCases;
    }

    public String caseId(CheckResult check) {
        return exercise.anchor() + "-case-" + checks.indexOf(check);
    }

    /** The exceptions and last printed lines of a failed check. */
    public List<FailureDetails.Row> details(CheckResult check) {
        return stored.history()
                .map(history -> FailureDetails.of(history, check.events(), FailureDetails.Size.PAGE)
                        .rows())
                .orElse(List.of());
    }

    /** What the workers printed and threw, in order. */
    public String workerOutput() {
        return Texts.join("\n", stored.history().map(OutputText::of).orElse(List.of()));
    }

    public String about() {
        String digest =
                result.submitted().substring(0, Math.min(12, result.submitted().length()));
        return Texts.of(
                result.again()
                        ? "Submission {0}, seed {1}, attempt {2}. This is the second run, because the first had no verdict."
                        : "Submission {0}, seed {1}, attempt {2}.",
                digest,
                result.seed(),
                result.attempt());
    }

    private Timeline timeline(History history) {
        return Timeline.withoutInternalNotes(
                        history,
                        checks.stream()
                                .filter(check -> !events(check, history).isEmpty())
                                .map(check -> new ClaimViolation(headline(check).text(), events(check, history)))
                                .toList())
                .withMergedOperations(MERGE_THRESHOLD);
    }

    private static List<Event> events(CheckResult check, History history) {
        return check.events().stream()
                .filter(index -> index >= 0 && index < history.events().size())
                .map(history.events()::get)
                .toList();
    }

    /** The numbers of the drawn moments at which the check failed. */
    public List<Integer> brokenAt(CheckResult check) {
        if (!isDrawn()) {
            return List.of();
        }
        return events(check, stored.history().orElseThrow()).stream()
                .flatMap(event -> timeline.orElseThrow().momentOf(event).stream())
                .map(Moment::number)
                .distinct()
                .limit(MAX_LINKS)
                .toList();
    }

    public String anchor(int moment) {
        return exercise.anchor() + "-p" + moment;
    }

    public List<Moment> moments() {
        return timeline.map(Timeline::moments).orElse(List.of());
    }

    public boolean isDrawn() {
        return timeline.isPresent() && moments().size() <= MAX_MOMENTS;
    }

    public HtmlTimeline drawing() {
        return new HtmlTimeline(
                timeline.orElseThrow(), exercise.anchor() + "-", Texts.of("The attempt at {0}", result.exercise()));
    }

    public String output() {
        return UntrustedText.withoutEscapes(UntrustedText.cut(result.output(), MAX_OUTPUT_LENGTH))
                .strip();
    }
}
