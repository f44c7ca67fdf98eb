package quorumbook.repl.grading.report;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.output.SourceLine;
import quorumbook.repl.grading.result.CheckResult;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.rubric.Adjustment;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.term.MarkedWork;

/**
 * The page on which a teacher marks one submission. Its group holds the submissions with the same mistake or verdict.
 *
 * @param judged the work whose code and checks are shown
 */
public record MarkingScreen(
        ClassPage page,
        List<ClassPage.Group> groups,
        ClassPage.Group group,
        Scored shown,
        Scored judged,
        Stored receipt) {
    static MarkingScreen of(ClassPage page, List<ClassPage.Group> groups, ClassPage.Group group, Scored shown) {
        ServedReport report = page.served().orElseThrow();
        Scored judged = report.uncounted()
                .apply(shown.result())
                .map(ServedReport.Uncounted::scored)
                .orElseGet(() -> report.work().apply(shown.result()).byGrader());
        return new MarkingScreen(
                page, groups, group, shown, judged, page.texts().read(judged.result()));
    }

    /** The learner's id and teams, which tell namesakes apart. */
    public String about() {
        ClassInfo.Details details = page.gradebook().details(shown.result().learner());
        return UntrustedText.cut(Stream.concat(Stream.of(details.id()), details.teams().stream())
                .filter(each -> !each.isEmpty())
                .collect(Collectors.joining(" · ")));
    }

    public Optional<ServedReport.Uncounted> uncounted() {
        return page.served().orElseThrow().uncounted().apply(shown.result());
    }

    /** The relative address of a submission's screen. */
    public static String link(String learner, String exercise) {
        return "mark?exercise=" + exercise + "&learner=" + URLEncoder.encode(learner, StandardCharsets.UTF_8);
    }

    public MarkedWork work(Scored member) {
        return page.served().orElseThrow().work().apply(member.result());
    }

    public Scored byGrader() {
        return work(shown).byGrader();
    }

    /** The learner's latest texts that do not count, such as a late text that earns less than the text that was on time. */
    public List<String> otherVersions() {
        return work(shown).latestResults().stream()
                .filter(each -> !each.submitted().equals(shown.result().submitted()))
                .flatMap(each -> page.texts().read(each).submission().stream())
                .toList();
    }

    public Optional<SourceLine> failingLine(CheckResult check) {
        return receipt.failurePage(shown.result().exercise(), check)
                .flatMap(failure -> failure.lines().stream().findFirst());
    }

    public List<String> notes() {
        return Stream.of(
                        shown.result().trouble().stream(),
                        judged.result().limits().stream(),
                        judged.points().capped().stream())
                .flatMap(notes -> notes.map(receipt.translatableNote()))
                .toList();
    }

    public List<CheckResult> checksNotPassed() {
        return receipt.checksOf(judged.result()).stream()
                .filter(check -> check.verdict() != Outcome.PASS)
                .toList();
    }

    public boolean repeatsEvidence(CheckResult check) {
        return !check.sameFailuresBefore(checksNotPassed()).isEmpty();
    }

    /**
     * The learners who are preselected for a group's mark: the unmarked members that were on the review list. If no member was on that
     * list, all unmarked members. If the form shows a saved mark, it is only that mark's learner.
     */
    public Set<String> selected() {
        if (shown.isMarked()) {
            return Set.of(shown.result().learner());
        }
        List<Scored> listed =
                group.members().stream().filter(this::wasOnReviewList).toList();
        return (listed.isEmpty() ? group.members() : listed)
                .stream()
                        .filter(each -> !each.isMarked())
                        .map(each -> each.result().learner())
                        .collect(Collectors.toSet());
    }

    public int position() {
        return group.members().indexOf(shown);
    }

    /** The address of the member at this offset from the current one. The list wraps around. */
    public String neighbour(int offset) {
        return page.link(group.members()
                .get(Math.floorMod(position() + offset, group.members().size())));
    }

    /** The link to open after saving: the next submission to review if this one was on the review list, else the next in its group. */
    public String afterSaving() {
        if (shown.is(Adjustment.Flag.CHANGED)) {
            return page.changed().stream()
                    .filter(each -> !each.equals(shown))
                    .findFirst()
                    .map(page::link)
                    .orElse(ReportPages.INDEX);
        }
        return group.members().stream()
                .skip(position() + 1L)
                .filter(each -> !wasOnReviewList(shown) || page.needsReview(each))
                .findFirst()
                .map(page::link)
                .orElseGet(this::afterGroup);
    }

    public String afterGroup() {
        if (!wasOnReviewList(shown)) {
            return ReportPages.INDEX;
        }
        return groups.stream()
                .skip(groups.indexOf(group) + 1L)
                .flatMap(each -> each.members().stream())
                .filter(page::needsReview)
                .findFirst()
                .map(page::link)
                .orElse(ReportPages.INDEX);
    }

    private boolean wasOnReviewList(Scored member) {
        return page.needsReview(work(member).byGrader());
    }
}
