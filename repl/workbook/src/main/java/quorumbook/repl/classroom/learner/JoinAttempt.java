package quorumbook.repl.classroom.learner;

import java.io.IOException;
import java.util.List;
import quorumbook.repl.classroom.learner.Membership.State;
import quorumbook.repl.classroom.protocol.Invitation;
import quorumbook.repl.classroom.protocol.RefusedException;

/** Finds the membership that a {@code /join} means, among those that this workbook has in that class. */
record JoinAttempt(MembershipFile file, Invitation invitation, String name) {

    /** The earlier membership under this name, or else a new one. */
    Membership byName() {
        return inThisClass().stream()
                .filter(each -> each.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseGet(() -> Membership.create(invitation, name));
    }

    /** The memberships to which the teacher may have given this name. Empty if the class has accepted the name before. */
    List<Membership> possiblyRenamed() {
        return byName().accepted()
                ? List.of()
                : inThisClass().stream().filter(Membership::accepted).toList();
    }

    private List<Membership> inThisClass() {
        return file.all().stream().filter(each -> each.isIn(invitation)).toList();
    }

    /**
     * Asks the class, and changes no membership that is in use.
     *
     * @return the membership that the class has accepted
     * @throws RefusedException if the class accepts none
     */
    Membership askClass() throws IOException, InterruptedException {
        for (Membership earlier : possiblyRenamed()) {
            if (isNowNamedSo(earlier)) {
                return earlier;
            }
        }
        // The token is saved first, so that a retry after a lost response does not create a second row.
        Membership membership = file.update(byName(), each -> each);
        new ClassroomClient(invitation, membership.token()).join(name);
        return membership;
    }

    private boolean isNowNamedSo(Membership earlier) throws IOException, InterruptedException {
        ClassroomClient client = new ClassroomClient(invitation, earlier.token());
        try {
            String shown = client.join(name).name();
            if (shown.equalsIgnoreCase(name) || Greeting.isNumbered(shown, name)) {
                return true;
            }
            if (earlier.state() == State.LEFT) {
                client.leave();
            }
            return false;
        } catch (RefusedException e) {
            if (e.isTemporary()) {
                throw e;
            }
            // The teacher has removed that row, or the invitation is wrong, which the next request reports.
            return false;
        }
    }
}
