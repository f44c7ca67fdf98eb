package quorumbook.labs.kafka.controllerelection;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import quorumbook.labs.history.Znode;

/**
 * A controller's term: the lifetime of one {@code /controller} znode, from its creation to its deletion.
 *
 * @param firstSeen the index of the first event that shows the znode
 * @param broker the znode's creator, which is the broker whose registration has the same session
 * @param epoch the value that the creating transaction wrote to {@code /controller_epoch}
 * @param last the last observed state of the znode
 * @param end empty while the term lasts, or if its end was not observed
 */
record ControllerTerm(
        Instant at, int firstSeen, OptionalInt broker, OptionalLong epoch, Znode last, Optional<End> end) {

    /**
     * The deletion of the znode.
     *
     * @param index the index of the event that shows the deletion
     * @param withItsSession whether the same transaction deleted the broker's registration
     */
    record End(Instant at, int index, long zxid, boolean withItsSession) {}

    long creationZxid() {
        return last.czxid();
    }

    boolean isBy(int number) {
        return broker.isPresent() && broker.getAsInt() == number;
    }

    /** Whether the znode's data was changed after its creation, which a controller never does. */
    boolean wasSet() {
        return last.dataVersion() != 0;
    }

    boolean endedWithItsSession() {
        return end.filter(End::withItsSession).isPresent();
    }

    boolean endedBeforeItsSession() {
        return end.filter(each -> !each.withItsSession()).isPresent();
    }
}
