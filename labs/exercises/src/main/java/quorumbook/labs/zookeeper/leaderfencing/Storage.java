package quorumbook.labs.zookeeper.leaderfencing;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Typos;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.program.Halt;
import quorumbook.labs.program.Report;

/** The simulated resource that the leader writes to. It refuses a write whose fencing token is lower than the highest token so far. */
final class Storage {
    static final String TOKEN = "-?\\d{1,18}";
    static final String ACCEPTED = "write accepted";
    static final String REFUSED = "write refused";
    /** The most writes recorded per candidate and phase, so that a program with a new token in each write does not flood the history. */
    private static final int MAX_RECORDED = 20;

    private final Trial trial;
    private final Halt delay = new Halt();
    private volatile String delayedCandidate = "";
    private volatile boolean isDelaying;
    // Guarded by this.
    private final Set<List<String>> recordedWrites = new LinkedHashSet<>();
    private final Map<String, Integer> writes = new TreeMap<>();
    private final Set<String> killedCandidates = new HashSet<>();
    private long highestToken = Long.MIN_VALUE;
    private String malformedToken = "";

    Storage(Trial trial) {
        this.trial = trial;
    }

    /** Begins a trial phase. Within a phase, repeated writes with the same candidate, token and outcome are recorded only once. */
    synchronized void beginPhase(String name) {
        trial.phase(name);
        recordedWrites.clear();
        writes.clear();
    }

    void receive(Worker candidate, Report report) {
        if (report.what().equals("write")) {
            if (candidate.name().equals(delayedCandidate)) {
                isDelaying = true;
                delay.standStill();
            }
            write(candidate.name(), report.value().strip());
        }
    }

    private synchronized void write(String candidate, String token) {
        if (killedCandidates.contains(candidate)) {
            return;
        }
        if (!token.matches(TOKEN)) {
            malformedToken = token;
            return;
        }
        highestToken = Math.max(highestToken, Long.parseLong(token));
        String outcome = Long.parseLong(token) == highestToken ? ACCEPTED : REFUSED;
        if (recordedWrites.stream()
                                .filter(write -> write.get(0).equals(candidate))
                                .count()
                        < MAX_RECORDED
                && recordedWrites.add(List.of(candidate, token, outcome))) {
            trial.record(at -> new Event.Reported(at, candidate, outcome, token));
        }
        writes.merge(candidate, 1, Integer::sum);
    }

    /** Ignores further writes of these killed candidates, because a last write may still be in transit. */
    synchronized void ignore(Worker... candidates) {
        Stream.of(candidates).map(Worker::name).forEach(killedCandidates::add);
    }

    /** Delays the candidate's next write until {@link #deliverDelayedWrite} is called. */
    void delayNextWrite(Worker candidate) {
        delayedCandidate = candidate.name();
    }

    boolean isDelaying() {
        return isDelaying;
    }

    void deliverDelayedWrite() {
        delay.goOn();
    }

    /** Returns how often the candidate has written in the current phase. */
    synchronized int writes(Worker candidate) {
        return writes.getOrDefault(candidate.name(), 0);
    }

    /** Returns {@code successMessage} once the candidate has written twice, and otherwise a message that describes its writes so far. */
    synchronized String progress(Worker candidate, String successMessage) {
        if (writes(candidate) >= 2) {
            return successMessage;
        }
        return malformedToken.isEmpty()
                ? Message.of("it was called {0} times", writes(candidate))
                : Message.of("the token {0} is not a long", Typos.visible(malformedToken));
    }
}
