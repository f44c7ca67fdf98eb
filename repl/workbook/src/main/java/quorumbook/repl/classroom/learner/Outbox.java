package quorumbook.repl.classroom.learner;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import quorumbook.repl.attempt.Submission;
import quorumbook.repl.classroom.protocol.HelpRequest;

/**
 * What the teacher's server has not acknowledged yet, oldest first. A new version does not replace an earlier one, because only the earlier
 * one may have been sent in time.
 */
record Outbox(List<HandIn> handIns, List<HelpRequest> questions) {
    static final Outbox EMPTY = new Outbox(List.of(), List.of());

    /**
     * @param onlyIfNew whether the text must not replace different work on the server
     * @param firstSent by this computer's clock; absent if the time was not recorded
     */
    record HandIn(String exercise, String text, boolean onlyIfNew, Optional<Instant> firstSent) {}

    Set<String> exercises() {
        return new TreeSet<>(handIns.stream().map(HandIn::exercise).toList());
    }

    /** The version that was queued last for the exercise, if it is the same work as {@code text}. */
    Optional<HandIn> sameAsLatest(String exercise, String text) {
        return handIns.stream()
                .filter(each -> each.exercise().equals(exercise))
                .reduce((earlier, later) -> later)
                .filter(latest -> Submission.isSameWork(latest.text(), text));
    }

    /** Sending the same work again does not change its time. */
    Outbox with(HandIn next) {
        List<HandIn> all = new ArrayList<>(handIns);
        sameAsLatest(next.exercise(), next.text())
                .ifPresentOrElse(
                        same -> all.set(
                                all.lastIndexOf(same),
                                new HandIn(
                                        next.exercise(),
                                        next.text(),
                                        same.onlyIfNew() && next.onlyIfNew(),
                                        same.firstSent().or(next::firstSent))),
                        () -> all.add(next));
        return new Outbox(all, questions);
    }

    Outbox without(HandIn sent) {
        return new Outbox(handIns.stream().filter(each -> !each.equals(sent)).toList(), questions);
    }

    Outbox with(HelpRequest next) {
        return new Outbox(
                handIns, Stream.concat(questions.stream(), Stream.of(next)).toList());
    }

    Outbox without(HelpRequest sent) {
        return new Outbox(
                handIns, questions.stream().filter(each -> !each.equals(sent)).toList());
    }

    Outbox withoutQuestions() {
        return new Outbox(handIns, List.of());
    }
}
