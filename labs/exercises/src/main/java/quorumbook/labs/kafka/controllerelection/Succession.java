package quorumbook.labs.kafka.controllerelection;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Verb;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.Actions;

/**
 * One kill of a controller, and the controller terms that followed. If there were several kills, {@link #of} prefers the last kill that the
 * learner made predictions for and completed by deleting {@code /controller}. So further experiments without new predictions do not harm
 * the learner's result.
 *
 * @param killIndex the index of the kill in the history
 * @param broker the killed broker
 * @param termIndex the position of the killed controller's term among all terms
 */
record Succession(ControllerTerms terms, int killIndex, int broker, int termIndex) {
    static Optional<Succession> of(History history) {
        ControllerTerms terms = ControllerTerms.of(history);
        List<Succession> all = new ArrayList<>();
        for (int index = 0; index < history.events().size(); index++) {
            OptionalInt controller = terms.at(index);
            if (controller.isPresent()
                    && history.events().get(index) instanceof Event.Done done
                    && Actions.verb(done) == Verb.KILLED
                    && done.proof().node().kind() == NodeId.Kind.KAFKA
                    && terms.all()
                            .get(controller.getAsInt())
                            .isBy(done.proof().node().number())) {
                all.add(new Succession(terms, index, done.proof().node().number(), controller.getAsInt()));
            }
        }
        List<Succession> completed =
                all.stream().filter(each -> each.wasCompleted(all)).toList();
        return last(completed.stream().filter(each -> each.wasPredicted(all)).toList())
                .or(() -> last(completed))
                .or(() -> last(all));
    }

    private static Optional<Succession> last(List<Succession> some) {
        return some.stream().reduce((earlier, later) -> later);
    }

    /** Whether the learner deleted {@code /controller} and a new controller was elected, before the next controller was killed. */
    private boolean wasCompleted(List<Succession> all) {
        return afterDeletion().isPresent()
                && all.stream()
                        .noneMatch(other -> other.termIndex > termIndex
                                && other.termIndex < deletedTermIndex().orElseThrow());
    }

    /** Whether the learner answered a question between the previous kill and this one. */
    private boolean wasPredicted(List<Succession> all) {
        int before = all.stream()
                .mapToInt(Succession::killIndex)
                .filter(index -> index < killIndex)
                .max()
                .orElse(0);
        return history().events().subList(before, killIndex).stream().anyMatch(Event.Predicted.class::isInstance);
    }

    History history() {
        return terms.history();
    }

    ControllerTerm endedTerm() {
        return terms.all().get(termIndex);
    }

    /** The term that followed the killed controller's. */
    Optional<ControllerTerm> successor() {
        return at(termIndex + 1);
    }

    private Optional<ControllerTerm> at(int index) {
        return index < terms.all().size() ? Optional.of(terms.all().get(index)) : Optional.empty();
    }

    /** The first term after the kill that the learner ended by deleting {@code /controller}. */
    Optional<ControllerTerm> deletedTerm() {
        return deletedTermIndex().stream().mapToObj(terms.all()::get).findFirst();
    }

    /** The term that followed the learner's deletion. */
    Optional<ControllerTerm> afterDeletion() {
        OptionalInt found = deletedTermIndex();
        return found.isPresent() ? at(found.getAsInt() + 1) : Optional.empty();
    }

    private OptionalInt deletedTermIndex() {
        return IntStream.range(termIndex + 1, terms.all().size())
                .filter(terms::wasDeletedByHand)
                .findFirst();
    }
}
