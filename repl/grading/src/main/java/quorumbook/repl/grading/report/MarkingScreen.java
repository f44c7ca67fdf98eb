package quorumbook.repl.grading.report;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.repl.grading.result.CheckResult;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.rubric.Score;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.term.Mark;

/**
 * One submission to mark, beside the others of its group.
 *
 * @param shown without its override, like the members of all groups
 */
public record MarkingScreen(
        ClassPage page, List<ClassPage.Group> groups, ClassPage.Group group, Scored shown, Stored receipt) {
    public Scored withOverride(Scored member) {
        return page.book()
                .scored(member.result().learner(), ClassPage.exercise(member))
                .orElse(member);
    }

    public Mark mark(Scored member) {
        return page.served()
                .orElseThrow()
                .overrides()
                .mark(member.result().learner(), member.result().exercise());
    }

    /** The field begins with the points that count, so that saving confirms them. */
    public String points() {
        Scored present = withOverride(shown);
        return present.isForAPerson() ? "" : Score.plain(present.points().earned());
    }

    public List<String> notes() {
        return Stream.of(
                        shown.result().trouble().stream(),
                        shown.result().limits().stream(),
                        shown.points().capped().stream())
                .flatMap(notes -> notes.map(receipt.translatableNote()))
                .toList();
    }

    public List<CheckResult> checksNotPassed() {
        return receipt.checksOf(shown.result()).stream()
                .filter(check -> check.verdict() != Outcome.PASS)
                .toList();
    }

    public boolean repeatsEvidence(CheckResult check) {
        return !check.sameFailuresBefore(checksNotPassed()).isEmpty();
    }

    /** At first, a group's mark is for its unmarked members on the list to read, or for all unmarked ones if none was listed. */
    public Set<String> selected() {
        List<Scored> listed = group.members().stream().filter(page::isToRead).toList();
        return (listed.isEmpty() ? group.members() : listed)
                .stream()
                        .filter(each -> mark(each).equals(Mark.NONE))
                        .map(each -> each.result().learner())
                        .collect(Collectors.toSet());
    }

    public int position() {
        return group.members().indexOf(shown);
    }

    /** The address of the member so many places on. The first follows the last. */
    public String neighbour(int places) {
        return page.link(group.members()
                .get(Math.floorMod(position() + places, group.members().size())));
    }

    /** Where saving leads: along the list to read if this submission was on it, and otherwise along its group. */
    public String afterSaving() {
        return group.members().stream()
                .skip(position() + 1L)
                .filter(each -> !page.isToRead(shown) || isUnread(each))
                .findFirst()
                .map(page::link)
                .orElseGet(this::afterGroup);
    }

    public String afterGroup() {
        if (!page.isToRead(shown)) {
            return ReportPages.INDEX;
        }
        return groups.stream()
                .skip(groups.indexOf(group) + 1L)
                .flatMap(each -> each.members().stream())
                .filter(this::isUnread)
                .findFirst()
                .map(page::link)
                .orElse(ReportPages.INDEX);
    }

    public boolean isUnread(Scored member) {
        return page.isToRead(withOverride(member));
    }
}
