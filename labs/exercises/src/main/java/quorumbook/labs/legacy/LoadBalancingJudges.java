package quorumbook.labs.legacy;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.stopWith;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.Prediction;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Subtree;
import quorumbook.labs.kit.Typos;

/** Judges stored histories of revision 1 of the exercise {@code zookeeper/load-balancing}. */
@SuppressWarnings("deprecation") // This judge must not change, so it keeps using deprecated API.
final class LoadBalancingJudges {
    private static final Question<Long> REQUESTS_TO_NEW_SERVER = new Question<>(
            "requests-to-the-new-one",
            "Three servers have a count of 20, and a new one has 0. How many of the next 12 requests does it get?",
            AnswerType.number());

    private static final String IN_TURN = "clients choose one after the other";
    private static final String RACE = "three clients choose at once";
    private static final String LEAVE = "a server leaves while a client chooses";
    private static final String JOIN_AT_ZERO = "a server joins with a count of 0";
    private static final String JOIN = "addServer adds a server";
    private static final String LOST_REPLY = "the reply to a write is lost";

    private static final String NEW_SERVER = "new";
    private static final int REQUESTS = 12;

    private LoadBalancingJudges() {}

    static Map<String, Judge> judges() {
        return Map.of(
                "least-used-is-chosen",
                Checks.callable(
                        "String choose(String pool) and addServer(String pool, String name)",
                        e -> countsMatch(e.phase(IN_TURN))),
                "no-access-is-lost",
                e -> countsMatch(e.phase(RACE)),
                "a-leaving-server-is-skipped",
                LoadBalancingJudges::skipsTheServerThatLeft,
                "you-predicted-the-rush",
                LoadBalancingJudges::prediction,
                "a-new-server-gets-its-share",
                LoadBalancingJudges::fairShare,
                "no-access-is-counted-twice",
                LoadBalancingJudges::countedOnce);
    }

    private static Map<String, Long> counts(Evidence phase, Event.TreeSeen seen) {
        Map<String, Long> counts = new TreeMap<>();
        new Subtree(seen).childData().forEach((server, data) -> {
            if (!data.matches("\\d{1,9}")) {
                throw stopWith(phase.expected("each server's znode holds its count as text")
                        .at(seen)
                        .actual("{0} holds {1}", server, Typos.visible(data)));
            }
            counts.put(server, Long.parseLong(data));
        });
        return counts;
    }

    /**
     * Between two observations, the calls, taken in some order, must each have chosen a server with the lowest count. No other count may
     * have changed.
     */
    private static Verdict countsMatch(Evidence phase) {
        List<Event.TreeSeen> snapshots = phase.all(Event.TreeSeen.class);
        require(snapshots.size() > 1, "the counts were not read");
        for (int at = 1; at < snapshots.size(); at++) {
            Event.TreeSeen after = snapshots.get(at);
            List<String> all = phase.before(after).results("choose");
            List<String> chosen = all.subList(
                    phase.before(snapshots.get(at - 1)).results("choose").size(), all.size());
            require(!chosen.isEmpty(), "no call was recorded between two snapshots");
            Map<String, Long> before = counts(phase, snapshots.get(at - 1));
            Map<String, Long> expectedCounts = new TreeMap<>(before);
            chosen.forEach(server -> expectedCounts.computeIfPresent(server, (name, count) -> count + 1));
            if (chosen.stream()
                    .anyMatch(server -> expectedCounts.getOrDefault(server, Long.MAX_VALUE) - 1
                            > Collections.min(expectedCounts.values()))) {
                return phase.expected("each request goes to a server with the lowest count")
                        .at(after)
                        .actual("with the counts {0} you chose {1}", before, chosen);
            }
            if (!counts(phase, after).equals(expectedCounts)) {
                return phase.expected("the counts {0}, after you chose {1}", expectedCounts, chosen)
                        .at(after)
                        .actual("{0}", counts(phase, after));
            }
        }
        return pass("each request went to a least used server and was counted once");
    }

    private static Verdict skipsTheServerThatLeft(Evidence evidence) {
        Evidence phase = evidence.phase(LEAVE);
        String chosen = require(phase.results("choose").stream().findFirst(), "choose did not return");
        return phase.tree().childData().containsKey(chosen)
                ? pass("you chose {0}, which is still there", chosen)
                : phase.expected("one of the servers that are still there")
                        .at(Event.TreeSeen.class)
                        .actual("you chose {0}", Typos.visible(chosen));
    }

    private static long requestsToNewServer(Evidence phase) {
        require(phase.results("choose").size() == REQUESTS, "not all requests were made");
        return Collections.frequency(phase.results("choose"), NEW_SERVER);
    }

    private static Verdict prediction(Evidence evidence) {
        Prediction<Long> prediction = REQUESTS_TO_NEW_SERVER.answer(evidence);
        long requestsToNewServer = requestsToNewServer(evidence.phase(JOIN_AT_ZERO));
        return prediction.compare(
                requestsToNewServer,
                "it got {0}: it has the lowest count until it has caught up with the others",
                requestsToNewServer);
    }

    private static Verdict fairShare(Evidence evidence) {
        Evidence phase = evidence.phase(JOIN);
        long requestsToNewServer = requestsToNewServer(phase);
        return requestsToNewServer >= 1 && requestsToNewServer <= REQUESTS / 2
                ? pass("the new server got {0} of {1} requests", requestsToNewServer, REQUESTS)
                : phase.expected(
                                "the fourth server gets from 1 to {0} of the next {1} requests", REQUESTS / 2, REQUESTS)
                        .at(phase.calls("addServer").toArray(Event[]::new))
                        .actual("it got {0}", requestsToNewServer);
    }

    private static Verdict countedOnce(Evidence evidence) {
        Evidence phase = evidence.phase(LOST_REPLY);
        List<Long> sums = phase.all(Event.TreeSeen.class).stream()
                .map(seen -> counts(phase, seen).values().stream()
                        .mapToLong(Long::longValue)
                        .sum())
                .toList();
        require(sums.size() == 2, "the counts were not read before and after");
        long added = sums.get(1) - sums.get(0);
        return added == 1
                ? pass("the access was counted once")
                : phase.expected("one request adds 1 to the counts")
                        .at(Event.TreeSeen.class)
                        .actual("it added {0}: the first write was applied, and only its reply was lost", added);
    }
}
