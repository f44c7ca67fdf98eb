package quorumbook.repl.classroom.learner;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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
 * @param unsent absent if an earlier release stored the membership
 * @param handedIn the exercises that were ever in the outbox; absent if the membership was stored by a release that did not record them
 * @param dueDates as the server last sent them, so that they can be shown while the server is not running
 * @param stored by exercise, the last known {@link Welcome#digest} of the work on the server; earlier releases did not record it
 */
record Membership(
        String invitation,
        String name,
        String token,
        State state,
        int lastMessage,
        Optional<Outbox> unsent,
        Optional<Set<String>> handedIn,
        Optional<List<DueDate>> dueDates,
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
                Optional.empty(),
                Optional.of(Set.of()),
                Optional.empty(),
                Optional.empty());
    }

    /** A class is identified by its certificate's pin, because its address may change. */
    boolean isIn(Invitation other) {
        return Invitation.parse(invitation).pin().equals(other.pin());
    }

    /** Whether the class has ever answered. Earlier releases stored less of the answer, and did not record hand-ins. */
    boolean wasAccepted() {
        return stored.isPresent() || dueDates.isPresent() || handedIn.isEmpty();
    }

    Outbox outbox() {
        return unsent.orElse(Outbox.EMPTY);
    }

    Membership joiningAt(Invitation current) {
        return new Membership(
                current.toString(), name, token, State.JOINING, lastMessage, unsent, handedIn, dueDates, stored);
    }

    Membership withState(State next) {
        return new Membership(invitation, name, token, next, lastMessage, unsent, handedIn, dueDates, stored);
    }

    Membership withDueDates(Optional<List<DueDate>> next) {
        return new Membership(invitation, name, token, state, lastMessage, unsent, handedIn, next, stored);
    }

    Membership withLastMessage(int id) {
        return new Membership(invitation, name, token, state, id, unsent, handedIn, dueDates, stored);
    }

    Membership withOutbox(UnaryOperator<Outbox> change) {
        Outbox next = change.apply(outbox());
        return new Membership(
                        invitation, name, token, state, lastMessage, Optional.of(next), handedIn, dueDates, stored)
                .withHandedIn(next.exercises());
    }

    Membership withHandedIn(Set<String> exercises) {
        Set<String> all = new TreeSet<>(exercises);
        handedIn.ifPresent(all::addAll);
        return new Membership(
                invitation, name, token, state, lastMessage, unsent, handedIn.map(recorded -> all), dueDates, stored);
    }

    Membership withStored(String exercise, String text) {
        Map<String, String> next = new HashMap<>(stored.orElse(Map.of()));
        next.put(exercise, Welcome.digest(text));
        return withStored(next);
    }

    Membership withStored(Map<String, String> digests) {
        return new Membership(
                invitation, name, token, state, lastMessage, unsent, handedIn, dueDates, Optional.of(digests));
    }

    boolean mayHaveHandedIn(String exercise) {
        return handedIn.map(all -> all.contains(exercise)).orElse(true);
    }
}
