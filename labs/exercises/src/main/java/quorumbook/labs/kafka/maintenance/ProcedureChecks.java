package quorumbook.labs.kafka.maintenance;

import static quorumbook.labs.kafka.maintenance.IsrProbe.BROKERS;
import static quorumbook.labs.kit.Verdicts.firstFailure;
import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.stopWith;
import static quorumbook.labs.kit.Verdicts.unknownThen;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Verb;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kafka.maintenance.IsrProbe.Status;
import quorumbook.labs.kit.Actions;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Failure;

/**
 * Judges each step of the learner's rolling broker restart by the cluster's state at that step. The example application's refused writes
 * are not used as evidence, because they depend on timing, which differs between the prompt and a replay.
 */
final class ProcedureChecks {
    static final String LEFT_RUNNING = "the application and controller1 run throughout";
    static final String SAFE_MINIMUM = "each topic has a min.insync.replicas of at least 2";
    static final String ONE_DISK = "only kafka2 is wiped";

    private static final NodeId BROKER_WITH_FAILING_DISK = NodeId.kafka(2);
    private static final Set<Verb> FAULTS = Set.of(Verb.KILLED, Verb.PAUSED, Verb.ISOLATED);

    /** After this time {@code /await} gives up, and a submission continues. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(45);

    private ProcedureChecks() {}

    static Actions shutdowns(Evidence evidence) {
        return evidence.actions().where(done -> Actions.verb(done).takesDown() && BROKERS.contains(Actions.node(done)));
    }

    static Verdict topicsWerePrepared(Evidence evidence) {
        boolean hasStoppedABroker = shutdowns(evidence).first().isPresent();
        for (String topic : Shop.topics(evidence.given())) {
            List<Long> minimums = valuesSinceFirstShutdown(evidence, IsrProbe.MIN_INSYNC_REPLICAS.of(topic));
            if (Collections.min(minimums) < 2) {
                return evidence.expected(SAFE_MINIMUM)
                        .see("kafka-topics --describe --topic {0}", topic)
                        .needsResetIf(hasStoppedABroker)
                        .actual(
                                hasStoppedABroker
                                        ? "{0} had a minimum of 1, so an acknowledged record could be on a single disk"
                                        : "{0} has a minimum of 1, so an acknowledged record can be on a single disk",
                                topic);
            }
            long needed = Collections.max(minimums);
            long replicas = Collections.min(valuesSinceFirstShutdown(evidence, IsrProbe.REPLICAS.of(topic)));
            if (replicas <= needed) {
                requireBrokersAnswered(beforeFirstShutdown(evidence));
                return evidence.expected("each partition can spare a replica, from the first shutdown on")
                        .see("kafka-topics --describe --at-min-isr-partitions")
                        .needsResetIf(hasStoppedABroker)
                        .actual(
                                hasStoppedABroker
                                        ? "a partition of {0} needed {1} in-sync replicas, and had only {2} with all brokers running"
                                        : "a partition of {0} needs {1} in-sync replicas, and has only {2} with all brokers running",
                                topic,
                                needed,
                                replicas);
            }
        }
        return pass("each partition has 3 replicas, and needs 2");
    }

    private static Evidence beforeFirstShutdown(Evidence evidence) {
        return shutdowns(evidence).first().map(evidence::before).orElse(evidence);
    }

    /** Returns the note's value at the first broker shutdown and its later values, or only its current value before any shutdown. */
    private static List<Long> valuesSinceFirstShutdown(Evidence evidence, Note<Long> note) {
        int earlier = beforeFirstShutdown(evidence).events(note).size();
        require(earlier > 0, "the lab has not watched the topic");
        return evidence.events(note).stream().skip(earlier - 1L).map(note::read).toList();
    }

    private static void requireBrokersAnswered(Evidence before) {
        if (IsrProbe.statusSinceLastAction(before).equals(Optional.of(Status.NO_ANSWER))) {
            throw stopWith(
                    unknownThen("/reset", "the brokers did not tell the lab in time which replicas were in sync"));
        }
    }

    static Verdict nothingWasDisrupted(Evidence evidence) {
        if (evidence.has(Shop.STOPPED)) {
            return evidence.expected(LEFT_RUNNING).at(Shop.STOPPED).needsReset().actual("you stopped the application");
        }
        Actions onController = evidence.actions().on(NodeId.controller(1));
        Actions faults = evidence.actions().where(done -> FAULTS.contains(Actions.verb(done)));
        return firstFailure(
                () -> failIfAnyTaken(onController, evidence.expected(LEFT_RUNNING)),
                () -> failIfAnyTaken(faults, evidence.expected("a broker goes down only by a controlled shutdown")));
    }

    static Verdict otherDisksWereKept(Evidence evidence) {
        Actions wipes = evidence.actions()
                .of(Verb.WIPED)
                .where(done -> !Actions.node(done).equals(BROKER_WITH_FAILING_DISK));
        return failIfAnyTaken(wipes, evidence.expected(ONE_DISK));
    }

    private static Verdict failIfAnyTaken(Actions forbidden, Failure failure) {
        return forbidden
                .first()
                .map(first -> failure.at(first).needsReset().actual("{0}", forbidden.descriptions()))
                .orElseGet(() -> pass(""));
    }

    static Verdict brokersWereRestarted(Evidence evidence) {
        Failure failure =
                evidence.expected("each broker is stopped and started again").see("/timeline");
        for (NodeId broker : BROKERS) {
            if (!shutdowns(evidence).nodes().contains(broker)) {
                return failure.actual("{0} was not restarted", broker);
            }
            if (!Actions.verb(evidence.actions().on(broker).last().orElseThrow())
                    .bringsUp()) {
                return failure.actual("{0} is still stopped", broker);
            }
        }
        return pass("{0}", evidence.actions().descriptions());
    }

    static boolean wasRestartedCleanly(Evidence evidence, NodeId broker) {
        List<Verb> actions =
                evidence.actions().on(broker).all().stream().map(Actions::verb).toList();
        return !actions.isEmpty()
                && Collections.disjoint(actions, FAULTS)
                && actions.get(actions.size() - 1).bringsUp();
    }

    static Verdict diskWasReplaced(Evidence evidence) {
        return evidence.actions().of(Verb.WIPED).nodes().contains(BROKER_WITH_FAILING_DISK)
                ? pass("kafka2 has a new disk")
                : evidence.expected("kafka2 has a new disk").see("/timeline").actual("it was not wiped");
    }

    /** A broker that has rejoined the ISR counts as in sync from then on: if high load drops it again, the learner is not at fault. */
    static Verdict othersWereInSync(Evidence evidence) {
        List<Event.Done> shutdowns = shutdowns(evidence).all();
        for (int each = 1; each < shutdowns.size(); each++) {
            Event.Done previous = shutdowns.get(each - 1);
            Event.Done next = shutdowns.get(each);
            Evidence between = evidence.before(next).since(previous);
            boolean hadRejoined = between.events(IsrProbe.STATUS).stream()
                    .map(IsrProbe.STATUS::read)
                    .anyMatch(Status.IN_SYNC::equals);
            if (!hadRejoined && !Actions.node(previous).equals(Actions.node(next))) {
                return stoppedTooSoon(evidence, Actions.node(previous), next);
            }
        }
        return pass("each broker was back in sync before the next one stopped");
    }

    private static Verdict stoppedTooSoon(Evidence evidence, NodeId previousBroker, Event.Done shutdown) {
        Evidence before = evidence.before(shutdown);
        Event.Done last = before.actions().on(previousBroker).last().orElseThrow();
        Failure failure = evidence.expected("2 replicas stay in sync, so that writes are accepted")
                .at(shutdown);
        if (!Actions.verb(last).bringsUp()) {
            return failure.needsReset()
                    .actual("{0} was still down when you stopped {1}", previousBroker, Actions.node(shutdown));
        }
        requireBrokersAnswered(before);
        return shutdown.at().isAfter(last.at().plus(LONGEST_WAIT))
                ? unknownThen("/reset", "{0} did not catch up within {1} s", previousBroker, LONGEST_WAIT.toSeconds())
                : failure.needsReset()
                        .actual(
                                "{0} was not back in sync when you stopped {1}",
                                previousBroker, Actions.node(shutdown));
    }
}
