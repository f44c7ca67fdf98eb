package quorumbook.labs.history;

import java.util.Optional;

/**
 * A client's request together with its outcome.
 *
 * @param invoked the index of the operation's {@link Event.Invoked}
 * @param ended the index of its {@link Event.Ended}, or the number of events if it never ended
 */
public record Operation(long number, String client, Request request, Outcome outcome, int invoked, int ended) {
    /** Whether this operation was acknowledged or refused before the other began. Always false if its outcome is unknown. */
    public boolean precedes(Operation other) {
        return !(outcome instanceof Outcome.Unknown) && ended < other.invoked;
    }

    public boolean isOk() {
        return outcome instanceof Outcome.Ok;
    }

    /** Whether the operation took effect, may have taken effect, or may still do so. */
    public boolean mayHaveHappened() {
        return !(outcome instanceof Outcome.Failed);
    }

    /** The zxid or offset of the write, if it was acknowledged and the reply had one. */
    public Optional<Position> position() {
        return outcome instanceof Outcome.Ok ok ? ok.position() : Optional.empty();
    }

    /** The value in the reply, if the operation was acknowledged. */
    public Optional<String> answer() {
        return outcome instanceof Outcome.Ok ok ? ok.value() : Optional.empty();
    }
}
