package quorumbook.repl.classroom.learner;

import java.util.HashMap;
import java.util.Map;
import quorumbook.repl.classroom.protocol.Invitation;

/**
 * A learner's place in one class. It is kept after {@code /leave}, so that joining again leads to the same place.
 *
 * @param name as the learner typed it
 * @param lastMessage the id of the teacher's last message that was shown
 * @param outbox the submissions that the teacher's process has not acknowledged, by exercise
 */
record Membership(
        String invitation, String name, String token, State state, int lastMessage, Map<String, String> outbox) {
    Membership {
        invitation = Invitation.parse(invitation).toString();
        outbox = Map.copyOf(outbox);
    }

    enum State {
        JOINING,
        JOINED,
        LEFT
    }

    /** The pin identifies a class, since its address may change. */
    boolean matches(Invitation other, String otherName) {
        return Invitation.parse(invitation).pin().equals(other.pin()) && name.equalsIgnoreCase(otherName);
    }

    Membership joiningAt(Invitation current) {
        return new Membership(current.toString(), name, token, State.JOINING, lastMessage, outbox);
    }

    Membership withState(State next) {
        return new Membership(invitation, name, token, next, lastMessage, outbox);
    }

    Membership withLastMessage(int id) {
        return new Membership(invitation, name, token, state, id, outbox);
    }

    Membership withQueued(Map<String, String> submissions) {
        Map<String, String> next = new HashMap<>(outbox);
        next.putAll(submissions);
        return new Membership(invitation, name, token, state, lastMessage, next);
    }

    /** A newer text that was queued meanwhile stays. */
    Membership withoutQueued(String exercise, String text) {
        Map<String, String> next = new HashMap<>(outbox);
        next.remove(exercise, text);
        return new Membership(invitation, name, token, state, lastMessage, next);
    }
}
