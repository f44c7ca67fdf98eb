package quorumbook.labs.kafka.controllerelection;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.stopWith;
import static quorumbook.labs.kit.Verdicts.unknownThen;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Verb;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Actions;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.Message;

/** Checks which broker was killed, which broker took over, and the effect of the learner's deletion of {@code /controller}. */
final class ControllerChecks {
    static final String RESET = "/reset starts again with fresh servers";

    private ControllerChecks() {}

    /** Turns a failed verdict into unknown if a broker's session ended without a fault, or the end of a controller's term was missed. */
    static Verdict unlessDisturbed(Evidence evidence, Verdict verdict) {
        if (!(verdict instanceof Verdict.Fail)) {
            return verdict;
        }
        ControllerTerms terms = ControllerTerms.of(evidence.history());
        boolean missedTermEnd = terms.all().stream()
                .limit(Math.max(0, terms.all().size() - 1))
                .anyMatch(term -> term.end().isEmpty());
        return terms.endedUnexpectedly()
                .map(term -> unknownThen(
                        RESET, "the session of {0} ended by itself, as it does on a busy machine", broker(term)))
                .orElse(
                        missedTermEnd
                                ? unknownThen(RESET, "the lab's client was disconnected when a controller's term ended")
                                : verdict);
    }

    private static NodeId broker(ControllerTerm term) {
        return NodeId.kafka(term.broker().orElseThrow());
    }

    static Succession succession(Evidence evidence) {
        return require(Succession.of(evidence.history()), "no controller was seen to be killed");
    }

    private static Failure expected(Evidence evidence, int index, String template, Object... arguments) {
        return evidence.expected(template, arguments)
                .see("zk get -s /controller")
                .at(evidence.history().events().get(index));
    }

    static Verdict wasKilled(Evidence evidence) {
        List<ControllerTerm> terms = ControllerTerms.of(evidence.history()).all();
        require(!terms.isEmpty(), "no controller was seen");
        Optional<Succession> succession = Succession.of(evidence.history());
        if (succession.isPresent()) {
            return pass(
                    "kafka{0} was the controller, and was killed",
                    succession.get().broker());
        }
        Failure failure = evidence.expected("the broker that /controller names is killed")
                .see("zk get -s /controller")
                .at(Event.Done.class);
        Verdict verdict = evidence.actions()
                .last()
                .map(done -> failure.actual(
                        wrongActionTemplate(done, terms),
                        Actions.node(done),
                        Message.of(done.proof().verb())))
                .orElseGet(() -> failure.actual("nothing was done to any server"));
        // If no broker was killed, it does not matter which one was the controller.
        return evidence.actions().of(Verb.KILLED).nodes().stream().anyMatch(node -> node.kind() == NodeId.Kind.KAFKA)
                ? unlessDisturbed(evidence, verdict)
                : verdict;
    }

    private static String wrongActionTemplate(Event.Done done, List<ControllerTerm> terms) {
        if (Actions.node(done).kind() == NodeId.Kind.ZK) {
            return "{0} was {1}: a server of ZooKeeper; the controller is a broker";
        }
        return Actions.verb(done) != Verb.KILLED
                        && terms.stream()
                                .anyMatch(term -> term.isBy(Actions.node(done).number()))
                ? "{0} was {1}, not killed: it could close its session, or may come back"
                : "{0} was {1}, which was not the controller then";
    }

    static Verdict anotherTookOver(Evidence evidence) {
        Succession succession = succession(evidence);
        ControllerTerm ended = succession.endedTerm();
        String expected = "/controller disappears when the session of kafka{0} ends, and another broker creates it";
        if (ended.endedBeforeItsSession()) {
            return expected(evidence, ended.end().orElseThrow().index(), expected, succession.broker())
                    .needsReset()
                    .actual("it was deleted while the session of kafka{0} had not ended yet", succession.broker());
        }
        ControllerTerm next = require(
                succession.successor().filter(term -> ended.end().isPresent()), "no other controller has come yet");
        if (next.broker().isEmpty()) {
            return expected(evidence, next.firstSeen(), expected, succession.broker())
                    .needsReset()
                    .actual("it was created by a session that is no broker's");
        }
        long millis = Duration.between(
                        evidence.history().events().get(succession.killIndex()).at(), next.at())
                .toMillis();
        return pass(
                "{0} created /controller {1} ms after the kill of kafka{2}, epoch {3}",
                broker(next), millis, succession.broker(), requireNextEpoch(ended, next));
    }

    private static long requireNextEpoch(ControllerTerm before, ControllerTerm after) {
        if (before.epoch().isEmpty() || after.epoch().isEmpty()) {
            throw stopWith(unknownThen(RESET, "the epoch of a controller was not seen"));
        }
        long epoch = after.epoch().getAsLong();
        if (epoch != before.epoch().getAsLong() + 1) {
            throw stopWith(unknownThen(
                    RESET,
                    "/controller_epoch went from {0} to {1}: a controller came and went unseen, or somebody set it",
                    before.epoch().getAsLong(),
                    epoch));
        }
        return epoch;
    }

    static Verdict deletedByHand(Evidence evidence) {
        Succession succession = succession(evidence);
        if (succession.deletedTerm().isEmpty()) {
            ControllerTerm last = succession.terms().last().orElseThrow();
            Failure failure = expected(
                    evidence,
                    last.firstSeen(),
                    "after the kill you delete /controller while its broker lives, and a controller comes back");
            if (last.wasSet()) {
                return failure.actual(
                        "it was set, not deleted: the same owner, the same epoch, and nobody was elected");
            }
            return failure.actual(
                    last.creationZxid()
                                    > succession
                                            .successor()
                                            .map(ControllerTerm::creationZxid)
                                            .orElse(Long.MAX_VALUE)
                            ? "it went when its broker did, or was deleted after that"
                            : "it is still the one that was created after the kill");
        }
        ControllerTerm deleted = succession.deletedTerm().orElseThrow();
        ControllerTerm next = succession
                .afterDeletion()
                .orElseThrow(
                        () -> stopWith(
                                unknownThen(
                                        "/reset; /await before the deletion waits until all brokers watch it",
                                        "no broker has created /controller since it was deleted: one that does not watch it yet misses its end")));
        return next.broker().isEmpty()
                ? expected(evidence, next.firstSeen(), "a broker creates /controller again")
                        .actual("a client that is not a broker created it")
                : pass(
                        "{0} created /controller again after that of {1} was deleted, epoch {2}",
                        broker(next), broker(deleted), requireNextEpoch(deleted, next));
    }

    static Verdict znodeWasWrittenByBroker(Evidence evidence) {
        if (ZnodeObservations.of(evidence.history().events())
                .last(ControllerZnodes.CONTROLLER)
                .isEmpty()) {
            return unknownThen(Message.of("/cluster shows which brokers run; {0}", RESET), "there is no /controller");
        }
        ControllerTerm last = ControllerTerms.of(evidence.history()).last().orElseThrow();
        if (last.wasSet()) {
            return expected(evidence, last.firstSeen(), "/controller as its broker wrote it")
                    .actual(
                            "it was set since: a controller that reads another id there resigns, and nobody is elected while the znode exists");
        }
        return last.broker().isPresent()
                ? pass("{0} owns /controller, and wrote it once", broker(last))
                : expected(evidence, last.firstSeen(), "/controller belongs to the session of a broker")
                        .actual("no broker's session owns it");
    }
}
