package quorumbook.repl.classroom.learner;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import quorumbook.labs.text.Texts;
import quorumbook.repl.classroom.protocol.DueDate;
import quorumbook.repl.classroom.protocol.Timing;
import quorumbook.repl.classroom.protocol.Welcome;
import quorumbook.repl.page.Page;

/** Collects what the class has stored and refused of one {@code /submit --class}, and tells the learner. */
final class HandInReport {
    private final Map<String, String> earlierDigests;
    private final Set<String> stored = new TreeSet<>();
    private final Set<String> changed = new TreeSet<>();
    private final List<Outcome> refusals = new ArrayList<>();

    HandInReport(Map<String, String> earlierDigests) {
        this.earlierDigests = earlierDigests;
    }

    void stored(Outbox.HandIn handIn) {
        stored.add(handIn.exercise());
        if (!Welcome.digest(handIn.text()).equals(earlierDigests.get(handIn.exercise()))) {
            changed.add(handIn.exercise());
        }
    }

    void refused(Outbox.HandIn handIn, String reason) {
        refusals.add(Outcome.refused(Texts.of("{0} is not handed in. {1}", handIn.exercise(), reason)));
    }

    Outcome outcome(List<DueDate> dates) {
        Outcome summary = stored.isEmpty()
                ? new Outcome(true, Page.empty())
                : Outcome.done(Texts.of(
                        stored.size() == 1
                                ? "Handed in: {0}. Your teacher's computer has stored it."
                                : "Handed in: {0}. Your teacher's computer has stored them.",
                        String.join(", ", stored)));
        // Each /submit sends all solutions again, so only new work gets a remark.
        for (String exercise : changed) {
            Timing timing = DueDate.timingOf(exercise, dates).orElse(Timing.PUNCTUAL);
            if (timing != Timing.PUNCTUAL) {
                summary = summary.withWarning(Texts.of("{0}: {1}", exercise, timing.explanation()));
            }
        }
        return refusals.stream().reduce(summary, Outcome::and);
    }
}
