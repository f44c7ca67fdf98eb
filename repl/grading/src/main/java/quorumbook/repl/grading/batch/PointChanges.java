package quorumbook.repl.grading.batch;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import quorumbook.labs.kit.Message;

/**
 * The differences between the points of unchanged work in this run and in the last run.
 *
 * @param differences a sentence that counts the changed results, and then a sentence for each reason; empty if no result has changed
 * @param losses a sentence for each mark, extension or option that is missing now, which the teacher has to restore or accept
 * @param exercises the exercises in which any points have changed since the command began, including by new work or marks
 */
public record PointChanges(List<String> differences, List<String> losses, List<String> exercises) {
    static final PointChanges NONE = new PointChanges(List.of(), List.of(), List.of());

    PointChanges withExercises(List<String> changed) {
        return new PointChanges(differences, losses, changed);
    }

    public boolean hasPendingLosses() {
        return !losses.isEmpty();
    }

    public Optional<String> advice() {
        return Optional.of(
                        Message.of(
                                "Nothing is released, and no file for a course site is renewed, until you bring back what has gone. If it is meant to be gone, grade once with --accept-changes."))
                .filter(any -> hasPendingLosses());
    }

    /** The sentences with which the terminal output and the report begin. */
    public List<String> sentences() {
        return Stream.of(differences, losses, advice().stream().toList())
                .flatMap(List::stream)
                .toList();
    }

    String version() {
        return DigestUtils.sha256Hex(losses.toString());
    }

    PointChanges withLossesAccepted() {
        return new PointChanges(
                Stream.concat(differences.stream(), losses.stream().map(each -> Message.of("Accepted: {0}", each)))
                        .toList(),
                List.of(),
                exercises);
    }
}
