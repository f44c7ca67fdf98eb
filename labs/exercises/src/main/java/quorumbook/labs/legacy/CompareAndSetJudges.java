package quorumbook.labs.legacy;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.stopWith;
import static quorumbook.labs.kit.Verdicts.unknown;
import static quorumbook.labs.kit.Verdicts.unknownThen;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.Verdict;
import quorumbook.labs.fault.FaultKind;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.history.Operation;
import quorumbook.labs.history.Operations;
import quorumbook.labs.history.Outcome;
import quorumbook.labs.history.Znode;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.ConnectionErrors;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.Subtree;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Typos;

/**
 * Judges stored histories of revision 1 of the exercise {@code zookeeper/compare-and-set}, in which the learner writes a counter's
 * {@code increment}. {@link CompareAndSetCounter} describes the three counters: RACE, CONTROL and LOSS.
 */
record CompareAndSetJudges(Evidence trial) {
    private static final int RACING_WORKERS = 4;
    private static final int ROUNDS = 25;
    private static final int CALLS_UNDER_FAULTS = 6;

    // These two notes say how a worker ended before it had made all its calls. They are empty if no worker ended early.
    private static final Note<String> RACE_END = Note.text("how a copy in the race ended");
    private static final Note<String> LOSS_END = Note.text("how the copy whose connection was lost ended");

    /** Every value that the race's counter was given, from the transaction log. */
    private static final Note<List<String>> WRITTEN = Note.words("values of RACE", " ");

    private static final int CALLS_IN_RACE = RACING_WORKERS * ROUNDS;
    private static final String LOST_CONNECTION = "a connection was lost, and the lab did not cause that: {0}";

    static Map<String, Judge> judges() {
        return Map.of(
                "increment-is-there",
                e -> of(e).isCallable(),
                "increment-comes-back",
                e -> of(e).returns(),
                "every-write-builds-on-the-last",
                e -> of(e).noUpdateIsLost(),
                "what-came-back-is-counted",
                e -> of(e).allAreCounted(),
                "no-lost-reply-is-counted-twice",
                e -> of(e).lostReply(),
                "no-lost-request-is-taken-for-done",
                e -> of(e).lostRequest());
    }

    private static CompareAndSetJudges of(Evidence evidence) {
        return new CompareAndSetJudges(evidence.lastTrial());
    }

    Verdict isCallable() {
        Checks.requireCallable(trial, "increment(String path)");
        require(trial.has(RACE_END), "increment was not called");
        return pass("increment was called");
    }

    Verdict returns() {
        if (!trial.get(RACE_END).isEmpty()) {
            return trial.expected("in each JVM, {0} calls of increment return", ROUNDS)
                    .at(RACE_END)
                    .actual("{0}", trial.get(RACE_END));
        }
        List<Operation> thrown = allCalls(CompareAndSetCounter.RACE, CALLS_IN_RACE).stream()
                .filter(call -> !call.isOk())
                .toList();
        for (Operation call : thrown) {
            if (!ConnectionErrors.isNamedIn(error(call.outcome()))) {
                return trial.expected("increment tries again until its update is made, and returns")
                        .at(trial.history().events().get(call.ended()))
                        .actual("it threw {0}", error(call.outcome()));
            }
        }
        return thrown.isEmpty()
                ? returnsDespiteCompetingUpdates()
                : unknown(LOST_CONNECTION, error(thrown.get(0).outcome()));
    }

    private Verdict returnsDespiteCompetingUpdates() {
        Failure failure = trial.expected("increment returns, however often another client is faster");
        if (increments().isEmpty() && !trial.find(LOSS_END).orElse("").isEmpty()) {
            return failure.at(LOSS_END).actual("{0}", trial.get(LOSS_END));
        }
        CompareAndSetIncrement first = firstIncrement();
        // A call that neither read nor incremented the counter fails the later checks.
        boolean returned = first.outcome() instanceof Outcome.Ok;
        if (first.competingUpdates() == 0 && (!returned || first.added() == 1)) {
            return unknownThen(
                    "let increment read the counter with the given zk",
                    "no other client could get in before increment");
        }
        if (returned) {
            return pass("all {0} calls in the race returned, and so did one against a faster client", CALLS_IN_RACE);
        }
        String error = error(first.outcome());
        return ConnectionErrors.isNamedIn(error)
                ? unknown(LOST_CONNECTION, error)
                : failure.at(first.after())
                        .actual(
                                "it threw {0} when another client had been faster {1} times",
                                error, first.competingUpdates());
    }

    Verdict noUpdateIsLost() {
        List<String> values = trial.find(WRITTEN).orElse(List.of());
        require(
                counter(CompareAndSetCounter.RACE).dataVersion() == values.size() && trial.has(WRITTEN),
                "the transaction log does not have all writes");
        requireStepsOfOne(values);
        Optional<Znode> control = snapshot().find(path(CompareAndSetCounter.CONTROL));
        if (control.filter(znode -> znode.dataVersion() > CALLS_IN_RACE).isPresent()) {
            return expected(
                            CompareAndSetCounter.CONTROL,
                            "only the lab writes its control counter, {0} times",
                            CALLS_IN_RACE)
                    .at(snapshot().event())
                    .actual("your program has written it too");
        }
        long lost = control.flatMap(znode -> growth(znode).map(growth -> znode.dataVersion() - growth))
                .orElse(0L);
        require(lost > 0, "the JVMs never collided: even a counter without versions lost nothing");
        return firstIncrement().added() < 1 && firstIncrement().writes() > 0
                ? expected(CompareAndSetCounter.LOSS, "what another client writes after your read stays in the counter")
                        .at(firstIncrement().after())
                        .actual("increment overwrote that client's update")
                : pass("each of {0} writes added 1; a counter without versions lost {1} updates", values.size(), lost);
    }

    /** Requires every write to add exactly 1. Checking the final value is not enough, since a program may correct it in the end. */
    private void requireStepsOfOne(List<String> values) {
        Failure failure = expected(CompareAndSetCounter.RACE, "in {0} increments, each write adds 1", CALLS_IN_RACE)
                .at(WRITTEN);
        List<Long> steps = new ArrayList<>();
        long before = trial.given().number("start");
        for (String value : values) {
            long now = CompareAndSetCounter.parseValue(value)
                    .orElseThrow(() -> stopWith(failure.actual("one write set it to {0}", Typos.visible(value))));
            steps.add(now - before);
            before = now;
        }
        long lost = values.size() - (before - trial.given().number("start"));
        if (steps.stream().anyMatch(step -> step != 1)) {
            throw stopWith(
                    lost > 0
                            ? failure.actual(
                                    "{0} updates are lost: overwritten by one that had read the same value", lost)
                            : failure.actual("only the sum is right: one write added {0}", Collections.max(steps)));
        }
    }

    Verdict allAreCounted() {
        long growth = growth(counter(CompareAndSetCounter.RACE)).orElseThrow();
        long returned = calls(CompareAndSetCounter.RACE).stream()
                .filter(Operation::isOk)
                .count();
        Failure failure = expected(
                        CompareAndSetCounter.RACE,
                        "the value grows by {0}, the number of calls that returned",
                        returned)
                .at(snapshot().event());
        if (growth < returned) {
            return failure.actual("{0} updates are missing: increment returned without writing", returned - growth);
        }
        if (growth
                > calls(CompareAndSetCounter.RACE).stream()
                        .filter(Operation::mayHaveHappened)
                        .count()) {
            return failure.actual("it grew by {0} more", growth - returned);
        }
        return firstIncrement().added() == 1
                ? pass("all {0} increments are in the counter", returned)
                : expected(CompareAndSetCounter.LOSS, "an increment that returns adds 1")
                        .at(firstIncrement().after())
                        .actual(
                                "it added {0}, when another client had been faster {1} times",
                                firstIncrement().added(), firstIncrement().competingUpdates());
    }

    Verdict lostReply() {
        for (CompareAndSetIncrement call : incrementsUnderFault(FaultKind.REPLY_LOST)) {
            int maxAdded = call.outcome() instanceof Outcome.Failed ? 0 : 1;
            if (call.added() > maxAdded) {
                return expected(CompareAndSetCounter.LOSS, "increment {0} adds at most {1}", call.number(), maxAdded)
                        .at(call.after())
                        .actual(
                                "it added {0}: a write was applied, its reply was lost, and you wrote again",
                                call.added());
            }
        }
        return pass("no increment added more than 1");
    }

    Verdict lostRequest() {
        for (CompareAndSetIncrement call : incrementsUnderFault(FaultKind.WRITE_LOST)) {
            int minAdded = call.outcome() instanceof Outcome.Ok ? 1 : 0;
            if (call.added() < minAdded) {
                Failure failure = expected(CompareAndSetCounter.LOSS, "increment {0} adds {1}", call.number(), minAdded)
                        .at(call.after());
                return call.competingUpdates() > 0
                        ? failure.actual(
                                "it added {0}: your request never reached the server, and you took another client's update for yours",
                                call.added())
                        : failure.actual(
                                "it added {0}: your request never reached the server, and increment returned as if it had",
                                call.added());
            }
        }
        return pass("each increment that returned had added 1 by then");
    }

    private List<CompareAndSetIncrement> incrementsUnderFault(FaultKind fault) {
        if (!trial.get(LOSS_END).isEmpty()) {
            throw stopWith(trial.expected("increment returns or throws when the connection is lost for a moment")
                    .at(LOSS_END)
                    .actual("{0}", trial.get(LOSS_END)));
        }
        if (trial.all(Event.Healed.class).stream()
                .noneMatch(healed ->
                        fault.matches(healed.fault()) && !healed.proofs().isEmpty())) {
            throw stopWith(unknownThen(
                    "let increment write with the given zk", "no connection was lost while increment wrote"));
        }
        counter(CompareAndSetCounter.LOSS);
        require(
                increments().size()
                        == allCalls(CompareAndSetCounter.LOSS, CALLS_UNDER_FAULTS)
                                .size(),
                "the counter was not read after each call");
        return increments();
    }

    /** Ends the check as failed unless the counter is the znode that the trial created, and holds a number. */
    private Znode counter(CompareAndSetCounter counter) {
        long created = trial.get(counter.czxid());
        Optional<Znode> znode = snapshot().find(path(counter));
        Failure replaced = trial.expected("the counter is still the one that the lab created")
                .see("zk ls {0}", trial.given("root"))
                .at(snapshot().event());
        if (znode.orElseThrow(() -> stopWith(replaced.actual("it is not there")))
                        .czxid()
                != created) {
            throw stopWith(replaced.actual("it was deleted and created again"));
        }
        if (growth(znode.get()).isEmpty()) {
            throw stopWith(expected(counter, "the counter holds a number")
                    .at(snapshot().event())
                    .actual("{0}", Typos.visible(znode.get().data())));
        }
        return znode.get();
    }

    private Subtree snapshot() {
        return require(
                trial.all(Event.TreeSeen.class).stream()
                        .filter(tree -> tree.root().equals(trial.given("root")))
                        .reduce((earlier, later) -> later)
                        .map(Subtree::new),
                "the counters were not read");
    }

    private List<Operation> calls(CompareAndSetCounter counter) {
        return Operations.of(trial.history())
                .where(call -> call.request().target().equals(path(counter)));
    }

    private List<Operation> allCalls(CompareAndSetCounter counter, int expectedCount) {
        long ended = calls(counter).stream()
                .filter(call -> call.ended() < trial.history().events().size())
                .count();
        require(
                ended == expectedCount
                        && Operations.of(trial.history()).contradiction().isEmpty(),
                "the record of the calls has gaps");
        return calls(counter);
    }

    private List<CompareAndSetIncrement> increments() {
        return CompareAndSetIncrement.all(trial.history(), path(CompareAndSetCounter.LOSS));
    }

    private CompareAndSetIncrement firstIncrement() {
        return require(increments().stream().findFirst(), "increment was not run against a faster client");
    }

    private Optional<Long> growth(Znode counter) {
        return CompareAndSetCounter.parseValue(counter.data())
                .map(value -> value - trial.given().number("start"));
    }

    private String path(CompareAndSetCounter counter) {
        return counter.path(trial.given(), trial.get(Trial.NUMBER));
    }

    private Failure expected(CompareAndSetCounter counterToShow, String template, Object... arguments) {
        return trial.expected(template, arguments).see("zk get -s {0}", path(counterToShow));
    }

    private static String error(Outcome thrown) {
        return thrown instanceof Outcome.Failed failed ? failed.error() : ((Outcome.Unknown) thrown).error();
    }
}
