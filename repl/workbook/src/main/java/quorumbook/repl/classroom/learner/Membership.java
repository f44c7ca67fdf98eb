package quorumbook.repl.classroom.learner;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import quorumbook.repl.classroom.protocol.DueDate;
import quorumbook.repl.classroom.protocol.Invitation;
import quorumbook.repl.classroom.protocol.Welcome;

/**
 * A learner's membership in one class. It is retained after {@code /leave}, so that joining again resumes it.
 *
 * @param name as the learner typed it
 * @param lastMessage the id of the teacher's last message that was shown
 * @param outbox the submissions that the teacher's server has not acknowledged, by exercise
 * @param handedIn the exercises that were ever in the outbox; absent if the membership was stored by a release that did not record them
 * @param dueDates as the server last sent them, so that they can be shown while the server is not running
 * @param stored by exercise, the last known {@link Welcome#digest} of the work on the server; earlier releases did not record it
 * @param onlyIfNew the exercises whose latest queued text must not replace different work on the server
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
        Optional<Map<String, String>> stored,
        Optional<Set<String>> onlyIfNew) {
    Membership {
        invitation = Invitation.parse(invitation).toString();
        outbox = Map.copyOf(outbox);
    }

    enum State {
        JOINING,
        JOINED,
        LEFT
    }

    /** Whether the class and the name are the same. A class is identified by its certificate's pin, because its address may change. */
    boolean matches(Invitation other, String otherName) {
        return Invitation.parse(invitation).pin().equals(other.pin()) && name.equalsIgnoreCase(otherName);
    }

    Membership joiningAt(Invitation current) {
        return new Membership(
                current.toString(),
                name,
                token,
                State.JOINING,
                lastMessage,
                outbox,
                handedIn,
                dueDates,
                stored,
                onlyIfNew);
    }

    Membership withState(State next) {
        return new Membership(
                invitation, name, token, next, lastMessage, outbox, handedIn, dueDates, stored, onlyIfNew);
    }

    Membership withDueDates(Optional<List<DueDate>> next) {
        return new Membership(invitation, name, token, state, lastMessage, outbox, handedIn, next, stored, onlyIfNew);
    }

    Membership withLastMessage(int id) {
        return new Membership(invitation, name, token, state, id, outbox, handedIn, dueDates, stored, onlyIfNew);
    }

    private Membership withOutbox(Map<String, String> next) {
        return new Membership(invitation, name, token, state, lastMessage, next, handedIn, dueDates, stored, onlyIfNew);
    }

    Membership withOutboxOf(Membership other) {
        return new Membership(
                invitation, name, token, state, lastMessage, other.outbox, handedIn, dueDates, stored, other.onlyIfNew);
    }

    Membership withQueued(Map<String, String> submissions, Set<String> onlyIfNewExercises) {
        Map<String, String> next = new HashMap<>(outbox);
        next.putAll(submissions);
        Set<String> conditional = new TreeSet<>(onlyIfNew.orElse(Set.of()));
        conditional.removeAll(submissions.keySet());
        conditional.addAll(onlyIfNewExercises);
        return new Membership(
                        invitation,
                        name,
                        token,
                        state,
                        lastMessage,
                        next,
                        handedIn,
                        dueDates,
                        stored,
                        Optional.of(conditional))
                .withHandedIn(submissions.keySet());
    }

    Membership withHandedIn(Set<String> exercises) {
        Set<String> all = new TreeSet<>(exercises);
        handedIn.ifPresent(all::addAll);
        return new Membership(
                invitation,
                name,
                token,
                state,
                lastMessage,
                outbox,
                handedIn.map(recorded -> all),
                dueDates,
                stored,
                onlyIfNew);
    }

    Membership withStored(String exercise, String text) {
        Map<String, String> next = new HashMap<>(stored.orElse(Map.of()));
        next.put(exercise, Welcome.digest(text));
        return withStored(next);
    }

    Membership withStored(Map<String, String> digests) {
        return new Membership(
                invitation,
                name,
                token,
                state,
                lastMessage,
                outbox,
                handedIn,
                dueDates,
                Optional.of(digests),
                onlyIfNew);
    }

    boolean mayHaveHandedIn(String exercise) {
        return handedIn.map(all -> all.contains(exercise)).orElse(true);
    }

    boolean mayReplace(String exercise) {
        return !onlyIfNew.orElse(Set.of()).contains(exercise);
    }

    /** Removes this text from the outbox. A newer text that was queued meanwhile is not removed. */
    Membership withoutQueued(String exercise, String text) {
        Map<String, String> next = new HashMap<>(outbox);
        next.remove(exercise, text);
        return withOutbox(next);
    }
}
