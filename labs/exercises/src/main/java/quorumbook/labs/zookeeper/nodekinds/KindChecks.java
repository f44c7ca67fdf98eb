package quorumbook.labs.zookeeper.nodekinds;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.stopWith;
import static quorumbook.labs.kit.Verdicts.unknownThen;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Deadline;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Prediction;
import quorumbook.labs.kit.Verdicts;
import quorumbook.labs.zookeeper.nodekinds.Siblings.Child;
import quorumbook.labs.zookeeper.nodekinds.Siblings.Kind;

/** Judges the child znodes that existed when the learner predicted which kinds survive a closed session, and whether they survived. */
record KindChecks(Evidence evidence, Siblings siblings, List<Child> children) {
    static final Set<Kind> PERSISTENT_KINDS = Set.of(Kind.PERSISTENT, Kind.PERSISTENT_SEQUENTIAL);

    static KindChecks of(Evidence evidence) {
        Siblings siblings = Siblings.of(evidence);
        return new KindChecks(evidence, siblings, siblings.childrenAt(answer(evidence, siblings)));
    }

    /** Judges the children that were not deleted by hand, as of the check. For partial credit, which must not depend on a prediction. */
    static KindChecks atTheEnd(Evidence evidence) {
        Siblings siblings = Siblings.of(evidence);
        return new KindChecks(evidence, siblings, siblings.notDeletedByHand(evidence));
    }

    private static Event.Predicted answer(Evidence evidence, Siblings siblings) {
        return NodeKinds.LEFT_AFTER_CLOSE
                .answerAtStep(evidence, each -> kinds(siblings.childrenAt(each)).size() == Kind.values().length)
                .orElseThrow(() -> stopWith(NodeKinds.LEFT_AFTER_CLOSE.unanswered(evidence)));
    }

    static boolean isAnsweredBeforeClose(Evidence evidence) {
        return NodeKinds.LEFT_AFTER_CLOSE
                .lastAnswer(evidence, beforeClose(evidence))
                .isPresent();
    }

    /** The deadline for the prediction. An answer is late if the last ephemeral znode had already been created and removed. */
    private static Deadline beforeClose(Evidence evidence) {
        KindChecks end = atTheEnd(evidence);
        Optional<String> last = end.children.stream()
                .filter(Child::isEphemeral)
                .map(Child::name)
                .reduce((earlier, later) -> later);
        return new Deadline(
                "the session was closed",
                answer -> last.filter(name -> end.siblings.wasRemovedBefore(answer, name))
                        .isEmpty());
    }

    static Verdict persistentKindsWerePredicted(Evidence evidence) {
        Deadline deadline = beforeClose(evidence);
        return Verdicts.firstFailure(
                () -> deadline.metBy(evidence, NodeKinds.LEFT_AFTER_CLOSE),
                () -> NodeKinds.LEFT_AFTER_CLOSE
                        .answer(evidence, deadline)
                        .compare(PERSISTENT_KINDS, "the end of a session removes only its ephemeral znodes"));
    }

    boolean has(Kind kind) {
        return kinds(children).contains(kind);
    }

    Verdict fourKindsAtOnce() {
        Set<Kind> missing = EnumSet.allOf(Kind.class);
        missing.removeAll(kinds(children));
        if (missing.isEmpty()) {
            return pass("when you answered: {0}", children);
        }
        Event.Predicted answer = answer(evidence, siblings);
        Failure failure = expected("one znode of each kind when you answer").at(answer);
        for (int number = siblings.setUpCreations(); number < Siblings.creationsAt(answer); number++) {
            String name = siblings.nameOfCreation(number).orElseThrow();
            if (Siblings.existedAt(answer, name) && siblings.isNumberedByHand(number)) {
                return failure.actual(
                        "missing: {0}; {1} was numbered by hand: the server would have given out {2}",
                        missing, name, Siblings.suffix(number));
            }
        }
        return failure.actual("these existed when you answered: {0}; missing: {1}", children, missing);
    }

    Verdict oneSession() {
        Set<String> owners = ephemerals().stream()
                .map(child -> Message.hex(child.owner()))
                .collect(Collectors.toCollection(TreeSet::new));
        return owners.size() == 1
                ? pass("session {0} owned both", owners)
                : expected("one ephemeralOwner for all ephemeral znodes")
                        .at(answer(evidence, siblings))
                        .actual("several: {0}", owners);
    }

    Verdict ephemeralsDeletedWithSession() {
        long owner = ephemerals().get(0).owner();
        String session = Message.hex(owner);
        require(
                !evidence.last(Event.SessionsSeen.class).alive().isEmpty(),
                "the server did not say which sessions are alive");
        List<String> remaining =
                ephemerals().stream().filter(this::stillExists).map(Child::name).toList();
        if (!remaining.isEmpty()) {
            // The tree is read before the sessions, and a session may end between the two reads.
            require(isAlive(owner), "the session has ended, and its znodes are still being removed");
            return expected("session {0} has ended", session)
                    .at(Event.SessionsSeen.class)
                    .actual(
                            "it is alive, and so is {0} (a session that is not closed lives on until its timeout)",
                            remaining);
        }
        List<Event.ZnodeChanged> removals =
                ephemerals().stream().map(this::removal).toList();
        List<String> zxids = removals.stream()
                .map(Event.ZnodeChanged::zxid)
                .distinct()
                .sorted()
                .map(Message::hex)
                .toList();
        Failure failure = expected("the end of session {0} removes the ephemeral znodes", session)
                .at(removals.toArray(Event[]::new));
        if (isAlive(owner)) {
            return failure.actual("they were deleted in transaction {0}, and the session is alive", zxids);
        }
        String end = Message.hex(evidence.get(NodeKinds.SESSION_END.of(session)));
        return zxids.equals(List.of(end))
                ? pass("transaction {0}, the end of session {1}, removed them all", end, session)
                : failure.actual(
                        "they were deleted in transaction {0} while the session was alive; it ended in {1}",
                        zxids, end);
    }

    private Event.ZnodeChanged removal(Child child) {
        return evidence.all(Event.ZnodeChanged.class).stream()
                .filter(event -> event.path().equals(path(child)) && event.zxid() > child.czxid())
                .findFirst()
                .orElseThrow(() -> stopWith(
                        unknownThen("/reset starts again", "the lab's watch missed the removal of {0}", child.name())));
    }

    Verdict persistentZnodesRemain() {
        List<Child> persistent =
                children.stream().filter(child -> child.owner() == 0).toList();
        List<String> gone = persistent.stream()
                .filter(child -> !stillExists(child))
                .map(Child::name)
                .toList();
        List<String> names = persistent.stream().map(Child::name).toList();
        return gone.isEmpty()
                ? pass("still there: {0}", names)
                : expected("still there: {0}", names)
                        .at(Event.TreeSeen.class)
                        .actual("deleted since your answer: {0}", gone);
    }

    /** Judges the prediction of which kinds remain. Skipped unless the end of the session, and nothing else, has removed znodes. */
    Verdict prediction() {
        Prediction<Set<Kind>> prediction = NodeKinds.LEFT_AFTER_CLOSE.read(evidence, answer(evidence, siblings));
        if (Verdicts.firstFailure(this::ephemeralsDeletedWithSession, this::persistentZnodesRemain)
                instanceof Verdict.Fail) {
            return Verdicts.skipped("the session must end first, and no child may be deleted by hand");
        }
        Set<Kind> remaining = kinds(children.stream().filter(this::stillExists).toList());
        return prediction.compare(remaining, "left: {0}", remaining);
    }

    private List<Child> ephemerals() {
        List<Child> found = children.stream().filter(Child::isEphemeral).toList();
        require(!found.isEmpty(), "no ephemeral znode was seen");
        return found;
    }

    private boolean stillExists(Child child) {
        return evidence.tree()
                .find(path(child))
                .filter(znode -> znode.czxid() == child.czxid())
                .isPresent();
    }

    private boolean isAlive(long session) {
        return evidence.last(Event.SessionsSeen.class).alive().contains(session);
    }

    private String path(Child child) {
        return siblings.parent() + "/" + child.name();
    }

    private Failure expected(String template, Object... arguments) {
        return evidence.expected(template, arguments).see("zk ls {0}", siblings.parent());
    }

    private static Set<Kind> kinds(List<Child> children) {
        return children.stream().flatMap(child -> child.kind().stream()).collect(Collectors.toCollection(TreeSet::new));
    }
}
