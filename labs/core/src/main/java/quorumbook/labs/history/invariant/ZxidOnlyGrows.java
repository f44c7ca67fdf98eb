package quorumbook.labs.history.invariant;

import java.util.List;
import java.util.Optional;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Invariant;
import quorumbook.labs.history.Judgement;
import quorumbook.labs.history.Operation;
import quorumbook.labs.history.Operations;
import quorumbook.labs.history.Position;
import quorumbook.labs.text.Texts;

/**
 * A write that began after another write was acknowledged has a greater zxid, and no client receives a reply with a smaller zxid than it
 * has already seen.
 *
 * @param least how many zxids must have been compared with an earlier zxid
 * @deprecated no exercise uses it; write the check as a {@code Judge} of the kit
 */
@Deprecated
public record ZxidOnlyGrows(int least) implements Invariant {
    public ZxidOnlyGrows {
        minimum(least);
    }

    private static MinimumEvidence minimum(int least) {
        return new MinimumEvidence(least, "zxids with an earlier one to compare with");
    }

    @Override
    public Judgement look(History history) {
        List<Operation> operationsWithZxid = Operations.of(history).all().stream()
                .filter(operation -> zxid(operation).isPresent())
                .toList();
        int compared = 0;
        for (Operation later : operationsWithZxid) {
            Optional<Operation> newest = newest(operationsWithZxid, later);
            if (newest.isEmpty()) {
                continue;
            }
            compared++;
            int order = compare(newest.get(), later);
            if (order > 0 || order == 0 && later.request().writesTree()) {
                return new Judgement.Broken(
                        Texts.of("a greater zxid than {0}", show(newest.get())),
                        Texts.of("{0} began after that and has {1}", later.request(), show(later)),
                        List.of(newest.get().ended(), later.ended()));
            }
        }
        int comparedTotal = compared;
        return minimum(least)
                .cannotTellIfBelow(comparedTotal)
                .orElseGet(
                        () -> new Judgement.Holds(Texts.of("{0} zxids, each as great as it must be", comparedTotal)));
    }

    /**
     * The operation with the highest zxid among those that ended before {@code later} began and that constrain its zxid. These are the
     * operations of the same client and, if {@code later} is a write, all writes.
     */
    private static Optional<Operation> newest(List<Operation> operationsWithZxid, Operation later) {
        boolean write = later.request().writesTree();
        return operationsWithZxid.stream()
                .filter(earlier -> earlier.precedes(later))
                .filter(earlier -> earlier.client().equals(later.client())
                        || write && earlier.request().writesTree())
                .max(ZxidOnlyGrows::compare);
    }

    private static int compare(Operation one, Operation other) {
        return Long.compareUnsigned(zxid(one).orElseThrow(), zxid(other).orElseThrow());
    }

    private static Optional<Long> zxid(Operation operation) {
        return operation
                .position()
                .filter(at -> at.log().equals(Position.ENSEMBLE))
                .map(Position::at);
    }

    private static String show(Operation operation) {
        return "0x" + Long.toHexString(zxid(operation).orElseThrow());
    }
}
