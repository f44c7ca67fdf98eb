package quorumbook.repl.cli;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.intake.Learners;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.roster.Matching;
import quorumbook.repl.grading.roster.Roster;

/**
 * Who is in the class that is graded, and what they were given.
 *
 * @param matching present if there is a roster
 * @param exercises those that {@code --exercise} names
 */
record GradeClass(Learners learners, Optional<Matching> matching, List<String> exercises) {
    /** The roster is matched with the learners of this run and with those who have results from earlier runs. */
    static GradeClass of(
            Learners learners,
            Optional<Roster> roster,
            List<Intake> now,
            List<AttemptResult> before,
            List<String> exercises) {
        Map<String, Identity> present = new TreeMap<>();
        Stream.concat(now.stream().map(Intake::learner), before.stream().map(AttemptResult::learner))
                .forEach(key -> present.put(key, learners.identity(key)));
        return new GradeClass(learners, roster.map(students -> Matching.of(students, present)), exercises);
    }

    List<String> remarks() {
        return matching.map(Matching::remarks).orElse(List.of());
    }

    boolean hasUnmatched() {
        return matching.filter(each -> !each.unmatched().isEmpty()).isPresent();
    }
}
