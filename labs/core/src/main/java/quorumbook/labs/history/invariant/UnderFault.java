package quorumbook.labs.history.invariant;

import java.util.List;
import java.util.Optional;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.FaultSpan;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Invariant;
import quorumbook.labs.history.Judgement;
import quorumbook.labs.history.Operation;
import quorumbook.labs.history.Operations;
import quorumbook.labs.text.Texts;

/**
 * Wraps another invariant, which then holds only if enough operations were acknowledged during a fault.
 *
 * @param fault the text of the fault's {@link Event.Inflicted}, such as {@code "kafka2 paused"}
 * @param least how many operations must have begun and been acknowledged during the fault
 * @deprecated no exercise uses it; write the check as a {@code Judge} of the kit
 */
@Deprecated
public record UnderFault(String fault, int least, Invariant invariant) implements Invariant {
    public UnderFault {
        minimum(fault, least);
    }

    private static MinimumEvidence minimum(String fault, int least) {
        return new MinimumEvidence(least, Texts.of("operations acknowledged under the fault '{0}'", fault));
    }

    @Override
    public Judgement look(History history) {
        Judgement judgement = invariant.look(history);
        if (!(judgement instanceof Judgement.Holds)) {
            return judgement;
        }
        List<FaultSpan> spans = FaultSpan.of(history).stream()
                .filter(span -> span.fault().equals(fault))
                .toList();
        if (spans.isEmpty()) {
            return new Judgement.CannotTell(Texts.of("the fault '{0}' was never there", fault));
        }
        List<Operation> acknowledged = Operations.of(history)
                .where(operation -> operation.isOk() && spans.stream().anyMatch(span -> span.covers(operation)));
        Optional<Judgement> tooFew = minimum(fault, least).cannotTellIfBelow(acknowledged.size());
        return tooFew.orElse(judgement);
    }
}
