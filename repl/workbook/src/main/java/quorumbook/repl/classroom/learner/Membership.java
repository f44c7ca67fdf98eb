package quorumbook.repl.classroom.learner;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import quorumbook.repl.attempt.Submission;
import quorumbook.repl.classroom.protocol.DueDate;
import quorumbook.repl.classroom.protocol.Invitation;
import quorumbook.repl.file.Sha256;

/**
 * A learner's place in one class. It is kept after {@code /leave}, so that joining again leads to the same place.
 *
 * @param name as the learner typed it
 * @param lastMessage the id of the teacher's last message that was shown
 * @param outbox the submissions that the teacher's process has not acknowledged, by exercise
 * @param handedIn the exercises that were ever queued; absent if the membership was stored by a release that did not record them
 * @param dueDates as the class last gave them, so that they can be shown while it is not running
 * @param stored the SHA-256 of the last work that the class has acknowledged, without its notes, by exercise; earlier releases did not record it
 */
record Membership(
        String invitation,
        String name,
        String token,
        State state,
        int lastMessage,
        Map<String, String> outbox,
        Optional<Set<String>> handedIn,
        Optional<List<DueDate>> dueDates,
        Optional<Map<String, String>> stored) {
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
        return new Membership(
                current.toString(), name, token, State.JOINING, lastMessage, outbox, handedIn, dueDates, stored);
    }

    Membership withState(State next) {
        return new Membership(invitation, name, token, next, lastMessage, outbox, handedIn, dueDates, stored);
    }

    Membership withDueDates(Optional<List<DueDate>> next) {
        return new Membership(invitation, name, token, state, lastMessage, outbox, handedIn, next, stored);
    }

    Membership withLastMessage(int id) {
        return new Membership(invitation, name, token, state, id, outbox, handedIn, dueDates, stored);
    }

    Membership withOutbox(Map<String, String> next) {
        return new Membership(invitation, name, token, state, lastMessage, next, handedIn, dueDates, stored);
    }

    Membership withQueued(Map<String, String> submissions) {
        Map<String, String> next = new HashMap<>(outbox);
        next.putAll(submissions);
        return withOutbox(next).withHandedIn(submissions.keySet());
    }

    Membership withHandedIn(Set<String> exercises) {
        Set<String> all = new TreeSet<>(exercises);
        handedIn.ifPresent(all::addAll);
        return new Membership(
                invitation, name, token, state, lastMessage, outbox, handedIn.map(recorded -> all), dueDates, stored);
    }

    Membership withStored(String exercise, String text) {
        Map<String, String> next = new HashMap<>(stored.orElse(Map.of()));
        next.put(exercise, Sha256.of(Submission.withoutNotes(text)));
        return new Membership(
                invitation, name, token, state, lastMessage, outbox, handedIn, dueDates, Optional.of(next));
    }

    boolean mayHaveHandedIn(String exercise) {
        return handedIn.map(all -> all.contains(exercise)).orElse(true);
    }

    /** A newer text that was queued meanwhile stays. */
    Membership withoutQueued(String exercise, String text) {
        Map<String, String> next = new HashMap<>(outbox);
        next.remove(exercise, text);
        return withOutbox(next);
    }
}
