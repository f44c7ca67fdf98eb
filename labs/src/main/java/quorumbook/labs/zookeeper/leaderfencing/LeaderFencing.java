package quorumbook.labs.zookeeper.leaderfencing;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;

/** A leader election, and fencing tokens that make the write of a deposed leader harmless. */
public final class LeaderFencing extends Exercise {
    static final String LEADS = "first-candidate-leads";
    static final String TAKES_OVER = "another-candidate-takes-over";
    static final String ONE_LEADER = "one-leader-at-a-time";
    static final String ONE_TOKEN = "one-token-for-each-term";
    static final String TOKENS_GROW = "late-write-is-refused";
    static final String STEPS_DOWN = "old-leader-steps-down";

    private static final String FIRST = "candidate 1";

    public LeaderFencing() {
        super(named("zookeeper/leader-fencing")
                .on(Ensemble.standalone(), Capability.PAUSE_PROGRAM)
                .given(draw -> draw.word("election", "/election-"))
                .znode("$election", "")
                .trial(3, trial -> new Terms(trial).run()));
    }

    @Override
    public List<Check> checks() {
        return List.of(
                check(
                        LEADS,
                        "the first candidate leads, and keeps writing",
                        Checks.callable("lead(String path)", Checks.completes(Terms.ALONE, Terms.JOINED))),
                check(TAKES_OVER, "another candidate takes over from a leader that has gone", LeaderFencing::takesOver)
                        .after(LEADS),
                check(ONE_LEADER, "candidates that wait do not write", LeaderFencing::oneLeader)
                        .after(TAKES_OVER),
                check(ONE_TOKEN, "a leader keeps its token", LeaderFencing::keepsItsToken)
                        .after(ONE_LEADER),
                check(TOKENS_GROW, "the storage refuses the write of a deposed leader", LeaderFencing::tokensGrow)
                        .after(ONE_TOKEN),
                check(STEPS_DOWN, "a leader stops writing once its session has expired", LeaderFencing::stepsDown)
                        .after(ONE_LEADER));
    }

    private static Verdict takesOver(Evidence evidence) {
        for (String name : List.of(Terms.PAUSED, Terms.CRASHED)) {
            Evidence phase = evidence.phase(name);
            if (!phase.get(Terms.TAKEN_OVER)) {
                return phase.expected("when {0}, another candidate begins to write", name)
                        .at(Terms.TAKEN_OVER)
                        .withCallEnd()
                        .actual("nobody wrote");
            }
        }
        return pass(
                "there was a new leader after a pause and after a crash; further cases passed: {0}",
                Checks.casesPassed(evidence.lastTrial()));
    }

    private static Verdict oneLeader(Evidence evidence) {
        Evidence joined = evidence.phase(Terms.JOINED);
        Optional<Event.Reported> intruder = byOthers(joined).stream().findFirst();
        if (intruder.isPresent()) {
            return joined.expected("while {0} leads, nobody else writes", FIRST)
                    .at(intruder.get())
                    .actual("{0} wrote too", intruder.get().worker());
        }
        List<String> successors = Stream.of(Terms.PAUSED, Terms.RESUMED)
                .flatMap(name -> byOthers(evidence.phase(name)).stream())
                .map(Event.Reported::worker)
                .distinct()
                .sorted()
                .toList();
        return successors.size() == 1
                ? pass("{0} alone took over from {1}", successors, FIRST)
                : evidence.phase(Terms.PAUSED)
                        .expected("one candidate takes over from {0}", FIRST)
                        .at(Event.Reported.class)
                        .actual("these wrote: {0}", successors);
    }

    private static Verdict keepsItsToken(Evidence evidence) {
        List<String> tokens = Stream.of(Terms.ALONE, Terms.JOINED)
                .flatMap(name -> writes(evidence.phase(name)).stream())
                .map(Event.Reported::value)
                .distinct()
                .toList();
        require(!tokens.isEmpty(), "no write was recorded");
        return tokens.size() == 1
                ? pass("{0} kept the token {1}", FIRST, tokens)
                : evidence.phase(Terms.JOINED)
                        .expected("a leader reads its token once, when it is elected")
                        .at(Event.Reported.class)
                        .actual(
                                "the token of {0} changed during its term, so after a pause it could use its successor's",
                                FIRST);
    }

    private static Verdict tokensGrow(Evidence evidence) {
        Event.Reported earlier = firstWrite(evidence, Terms.ALONE);
        for (String name : List.of(Terms.PAUSED, Terms.CRASHED)) {
            Event.Reported later = firstWrite(evidence, name);
            if (Long.parseLong(later.value()) <= Long.parseLong(earlier.value())) {
                return evidence.expected("each leader has a higher token than the one before")
                        .at(later)
                        .actual(
                                "the old leader had {0} and the new one has {1}, so the storage would accept a late write of the old one",
                                earlier.value(), later.value());
            }
            earlier = later;
        }
        Event.Reported late = require(
                evidence.phase(Terms.RESUMED).reports(Storage.REFUSED).stream().findFirst(),
                "the delayed write did not arrive");
        return pass("the late write with the token {0} was refused", late.value());
    }

    private static Verdict stepsDown(Evidence evidence) {
        Evidence phase = evidence.phase(Terms.RESUMED);
        return phase.get(Terms.STEPPED_DOWN)
                ? phase.unlessStarved(Terms.STEPPED_DOWN, pass("{0} stopped writing", FIRST))
                : phase.expected("{0} finds out that it no longer leads, and stops writing", FIRST)
                        .at(Terms.STEPPED_DOWN)
                        .actual("it kept writing");
    }

    private static Event.Reported firstWrite(Evidence evidence, String phase) {
        return require(writes(evidence.phase(phase)).stream().findFirst(), "no write was recorded when {0}", phase);
    }

    private static List<Event.Reported> byOthers(Evidence phase) {
        return writes(phase).stream()
                .filter(write -> !write.worker().equals(FIRST))
                .toList();
    }

    private static List<Event.Reported> writes(Evidence phase) {
        return phase.all(Event.Reported.class);
    }
}
