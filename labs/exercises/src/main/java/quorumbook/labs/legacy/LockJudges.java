package quorumbook.labs.legacy;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.skipped;
import static quorumbook.labs.kit.Verdicts.stopWith;
import static quorumbook.labs.kit.Verdicts.unknown;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Invariant;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.Trial;

/** Judges stored histories of revision 1 of the exercise {@code zookeeper/lock}. Its messages call a worker a "copy". */
record LockJudges(Evidence trial) {

    static Map<String, Judge> judges() {
        return Map.of(
                "each-copy-queues",
                e -> of(e).eachWorkerQueues(),
                "one-znode-after-a-lost-reply",
                e -> of(e).oneZnodeAfterALostReply(),
                "one-holder-at-a-time",
                e -> of(e).oneHolderAtATime(),
                "first-come-first-served",
                e -> of(e).firstComeFirstServed(),
                "the-next-one-follows",
                e -> of(e).nextWorkerAcquires(),
                "one-is-woken-at-a-time",
                e -> new LockWatches(of(e)).oneWorkerIsWokenAtATime(),
                "stops-when-cut-off",
                e -> of(e).stopsWhenCutOff());
    }

    /** Ignores what the workers report after the trial's end, while they are shut down. */
    static LockJudges of(Evidence evidence) {
        Evidence trial = evidence.lastTrial();
        return new LockJudges(
                trial.has(Trial.END)
                        ? trial.part(
                                0, trial.before(Trial.END).history().events().size() + 1)
                        : trial);
    }

    Verdict eachWorkerQueues() {
        Checks.requireCallable(trial, "work(String lock)");
        Failure failure = trial.expected("an ephemeral sequential znode of each copy, right below the lock");
        long workers = trial.find(LockNotes.WORKERS).orElse(5L);
        for (int number = 1; number <= workers; number++) {
            String worker = "copy " + number;
            Note<String> noZnodeNote = LockNotes.NO_ZNODE.of(worker);
            Note<LockNotes.QueueZnode> znode = LockNotes.ZNODE.of(worker);
            if (trial.has(noZnodeNote)) {
                return failure.at(noZnodeNote).actual("{0} has none: {1}", worker, trial.get(noZnodeNote));
            }
            if (!trial.has(znode)) {
                return undecided();
            }
            if (!trial.get(znode).ephemeral()) {
                return failure.at(znode).actual("the znode of {0} is persistent", worker);
            }
            if (trial.has(LockNotes.NOT_NUMBERED.of(worker))
                    || LockNotes.sequence(trial.get(znode).name()).isEmpty()) {
                return failure.at(znode)
                        .actual(
                                "the znode of {0} is {1}, without a number of its parent",
                                worker, trial.get(znode).name());
            }
        }
        return pass("{0} copies, each with an ephemeral sequential znode", workers);
    }

    Verdict oneZnodeAfterALostReply() {
        Note<String> noZnodeNote = LockNotes.NO_ZNODE_AFTER_LOST_REQUEST;
        if (trial.has(noZnodeNote)) {
            return trial.expected(
                            "{0} creates its znode again, since its first create never arrived",
                            workerInRole(LockNotes.LOSES_REQUEST))
                    .at(noZnodeNote)
                    .actual("it has none: {0}", trial.get(noZnodeNote));
        }
        List<String> znodes = trial.find(LockNotes.ZNODES_AFTER_LOST_REPLY).orElseThrow(() -> stopWith(undecided()));
        String worker = workerInRole(LockNotes.LOSES_REPLY);
        Failure failure = trial.expected("{0} waits, with the one znode that its create made", worker);
        if (trial.has(LockNotes.END_AFTER_LOST_REPLY)) {
            return failure.at(LockNotes.END_AFTER_LOST_REPLY)
                    .actual("it {0}, although its create had made a znode", trial.get(LockNotes.END_AFTER_LOST_REPLY));
        }
        if (trial.has(LockNotes.WAITS_FOR_ITSELF)) {
            return failure.at(LockNotes.WAITS_FOR_ITSELF)
                    .actual("it waits for its own znode to go, as if that were another's");
        }
        failure.at(LockNotes.ZNODES_AFTER_LOST_REPLY);
        return switch (znodes.size()) {
            case 0 -> failure.actual("it waits, and has none in the queue");
            case 1 ->
                trial.passIfProved("the reply to its create was lost, and {0} waits with {1}", worker, znodes.get(0));
            default -> failure.actual("it has {0} in the queue: {1}", znodes.size(), znodes);
        };
    }

    Verdict oneHolderAtATime() {
        if (trial.has(LockNotes.LEFT_THE_QUEUE)) {
            return trial.expected("the holder's znode stays in the queue until the holder has reported released")
                    .at(LockNotes.LEFT_THE_QUEUE)
                    .actual("{0} when its znode was gone", trial.get(LockNotes.LEFT_THE_QUEUE));
        }
        // Another check, stops-when-cut-off, judges the two workers that lose the lock. Replace their uses of it, so
        // that indices stay valid.
        List<String> losers = List.of(workerInRole(LockNotes.LOSES_SESSION), workerThatLosesZnode());
        return judgeInvariant(history -> oneHolderInvariant()
                .look(new History(
                        history.given(),
                        history.events().stream()
                                .map(event -> event instanceof Event.Used used && losers.contains(used.client())
                                        ? new Event.Reported(used.at(), used.client(), "use", "")
                                        : event)
                                .toList())));
    }

    private Invariant oneHolderInvariant() {
        return new quorumbook.labs.history.invariant.OneHolderAtATime(lock(), 4);
    }

    Verdict firstComeFirstServed() {
        return new LockWatches(this)
                .failIfWaitingForLaterZnode()
                .orElseGet(() -> judgeInvariant(new quorumbook.labs.history.invariant.FirstComeFirstServed(lock(), 2)));
    }

    private Verdict judgeInvariant(Invariant invariant) {
        Verdict verdict = trial.satisfies(invariant);
        return verdict instanceof Verdict.Fail || ranToEnd() ? verdict : undecided();
    }

    Verdict nextWorkerAcquires() {
        if (trial.has(LockNotes.STUCK)) {
            LockNotes.Stuck stuck = trial.get(LockNotes.STUCK);
            return trial.expected("{0}", stuck.expected()).at(LockNotes.STUCK).actual("{0}", stuck.actual());
        }
        if (!ranToEnd()) {
            return undecided();
        }
        for (Event.Noted end : trial.all(Event.Noted.class)) {
            for (String worker : LockNotes.END.subjectOf(end).stream().toList()) {
                if (!reports(worker).equals(List.of("acquired", "use", "released"))) {
                    return trial.expected("{0} reports acquired, use, released", worker)
                            .at(end)
                            .actual("{0} reported {1}", worker, reports(worker));
                }
                if (end.value().equals(LockNotes.NOT_ENDED)) {
                    return trial.expected("the call of {0} returns after released", worker)
                            .at(end)
                            .actual("it has not ended");
                }
            }
        }
        return trial.passIfProved("after a release, a death and a lost session the next one acquired");
    }

    private List<String> reports(String worker) {
        Set<String> reports = new LinkedHashSet<>();
        for (Event event : trial.history().events()) {
            if (event instanceof Event.Acquired acquired && acquired.client().equals(worker)) {
                reports.add("acquired");
            } else if (event instanceof Event.Used used && used.client().equals(worker)) {
                reports.add("use");
            } else if (event instanceof Event.Released released
                    && released.client().equals(worker)) {
                reports.add("released");
            }
        }
        return List.copyOf(reports);
    }

    Verdict stopsWhenCutOff() {
        String cutOff = workerInRole(LockNotes.LOSES_SESSION);
        if (trial.all(Event.Gone.class).stream().noneMatch(gone -> gone.client().equals(cutOff))) {
            return undecided();
        }
        if (!(trial.satisfies(oneHolderInvariant()) instanceof Verdict.Pass)) {
            return trial.unlessStarved(LockNotes.TIME_TO_NOTICE, judgeInvariant(oneHolderInvariant()));
        }
        requireEnd(LockNotes.END_AFTER_LOST_SESSION, "the call of {0} ends, since its session is lost", cutOff);
        requireEnd(
                LockNotes.END_AFTER_LOST_ZNODE,
                "the call of {0} ends, since its znode is gone",
                workerThatLosesZnode());
        return pass(
                "{0} did not use it after that: it {1}",
                cutOff, require(trial.find(LockNotes.END_AFTER_LOST_SESSION), "{0} neither went on nor ended", cutOff));
    }

    private void requireEnd(Note<String> end, String expected, String worker) {
        if (trial.find(end).equals(Optional.of(LockNotes.NOT_ENDED))) {
            throw stopWith(trial.expected(expected, worker).at(end).actual("it has not ended"));
        }
    }

    boolean ranToEnd() {
        return trial.find(Trial.END).equals(Optional.of(Trial.End.WHOLE));
    }

    Verdict undecided() {
        return trial.has(Trial.END)
                ? skipped("another problem stopped the check before this was tested")
                : unknown("no trial has ended");
    }

    // The defaults below are for older histories of format 1, which lack these notes.
    private String workerInRole(Note<String> role) {
        return trial.find(role).orElse("copy 4");
    }

    private String workerThatLosesZnode() {
        return trial.find(LockNotes.LOSES_ZNODE).orElse(workerInRole(LockNotes.LOSES_SESSION));
    }

    private String lock() {
        return trial.find(LockNotes.LOCK).or(() -> trial.find(Trial.NUMBER)).orElse("");
    }
}
