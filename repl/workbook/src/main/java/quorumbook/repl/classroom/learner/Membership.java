package quorumbook.repl.classroom.learner;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import quorumbook.repl.classroom.protocol.DueDate;
import quorumbook.repl.classroom.protocol.Invitation;
import quorumbook.repl.classroom.protocol.Welcome;
import quorumbook.repl.net.http.Secrets;

/**
 * A learner's membership in one class. It is retained after {@code /leave}, so that joining again resumes it.
 *
 * @param name as the learner typed it
 * @param lastMessage the id of the teacher's last message that was shown
 * @param accepted whether the class has ever answered
 * @param dueDates as the server last sent them, so that they can be shown while the server is not running
 * @param stored by exercise, the last known {@link Welcome#digest} of the work on the server; absent if nothing is known about that work
 */
record Membership(
        String invitation,
        String name,
        String token,
        State state,
        int lastMessage,
        Outbox unsent,
        boolean accepted,
        List<DueDate> dueDates,
        Optional<Map<String, String>> stored) {
    Membership {
        invitation = Invitation.parse(invitation).toString();
    }

    enum State {
        JOINING,
        JOINED,
        LEFT
    }

    /** A membership that the class does not know yet. */
    static Membership create(Invitation invitation, String name) {
        return new Membership(
                invitation.toString(),
                name,
                Secrets.create(),
                State.LEFT,
                0,
                Outbox.EMPTY,
                false,
                List.of(),
                Optional.of(Map.of()));
    }

    /** A class is identified by its certificate's pin, because its address may change. */
    boolean isIn(Invitation other) {
        return Invitation.parse(invitation).pin().equals(other.pin());
    }

    Membership joiningAt(Invitation current) {
        return new Membership(
                current.toString(), name, token, State.JOINING, lastMessage, unsent, accepted, dueDates, stored);
    }

    Membership withState(State next) {
        return new Membership(invitation, name, token, next, lastMessage, unsent, accepted, dueDates, stored);
    }

    Membership welcomed(Welcome welcome) {
        return new Membership(
                invitation,
                name,
                token,
                state,
                lastMessage,
                unsent,
                true,
                welcome.dueDates(),
                Optional.of(welcome.handIns()));
    }

    Membership withLastMessage(int id) {
        return new Membership(invitation, name, token, state, id, unsent, accepted, dueDates, stored);
    }

    Membership withOutbox(UnaryOperator<Outbox> change) {
        return new Membership(
                invitation, name, token, state, lastMessage, change.apply(unsent), accepted, dueDates, stored);
    }

    Membership withStored(String exercise, String text) {
        Map<String, String> next = new HashMap<>(stored.orElse(Map.of()));
        next.put(exercise, Welcome.digest(text));
        return new Membership(
                invitation, name, token, state, lastMessage, unsent, accepted, dueDates, Optional.of(next));
    }

    boolean mayHaveHandedIn(String exercise) {
        return unsent.exercises().contains(exercise)
                || stored.map(all -> all.containsKey(exercise)).orElse(true);
    }
}
