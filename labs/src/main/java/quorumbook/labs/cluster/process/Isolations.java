package quorumbook.labs.cluster.process;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.text.Texts;

/** Which links of an ensemble are cut or slow, and whom that isolates. */
final class Isolations {
    private static final Duration LOOK_FOR_BYTES = Duration.ofSeconds(1);

    private final Links links;
    private final Set<NodeId> isolated = ConcurrentHashMap.newKeySet();

    Isolations(Links links) {
        this.links = links;
    }

    boolean isIsolated(NodeId node) {
        return isolated.contains(node);
    }

    List<String> isolate(NodeId node) throws InterruptedException {
        if (!isolated.add(node)) {
            throw new ClusterException(Texts.of("{0} is isolated already; /rejoin {1} heals it.", node, node));
        }
        return hold(links.of(node));
    }

    List<String> cut(NodeId one, NodeId other) throws InterruptedException {
        return hold(List.of(whole(one, other)));
    }

    List<String> delay(NodeId one, NodeId other, Duration by) throws InterruptedException {
        Link link = whole(one, other);
        link.slowDown(by);
        return List.of(
                Texts.of("late by {0} ms: {1}", by.toMillis(), link),
                Texts.of("{0} bytes were sent into it so far", sent(List.of(link))));
    }

    private Link whole(NodeId one, NodeId other) {
        Link link = links.between(one, other)
                .findFirst()
                .orElseThrow(() -> new ClusterException(Texts.of("{0} has no link to {1}.", one, other)));
        if (!link.isWhole()) {
            String what = link.isHeld() ? "cut" : "slow";
            throw new ClusterException(Texts.of("The link {0} is {1} already; /rejoin {2} heals it.", link, what, one));
        }
        return link;
    }

    /** Heals every link of the node but those to a peer that is itself isolated. */
    List<String> rejoin(NodeId node) {
        List<Link> harmed =
                links.of(node).stream().filter(link -> !link.isWhole()).toList();
        if (harmed.isEmpty()) {
            throw new ClusterException(Texts.of("{0} is not isolated, and no link of it is cut or slow.", node));
        }
        isolated.remove(node);
        List<Link> healing = harmed.stream()
                .filter(link -> isolated.stream().noneMatch(link::touches))
                .toList();
        long bytes = healing.stream().mapToLong(Link::bytes).sum();
        healing.forEach(links::heal);
        return List.of(
                Texts.of("passing again: {0}", names(healing)),
                Texts.of("{0} bytes had been held or late", bytes),
                Texts.of(
                        "still cut: {0}",
                        names(harmed.stream()
                                .filter(link -> !healing.contains(link))
                                .toList())));
    }

    /** Servers of a quorum ping each other twice a tick: bytes that get stuck show that the cut is where it should be. */
    private static List<String> hold(List<Link> cut) throws InterruptedException {
        List<Link> fresh = cut.stream().filter(link -> !link.isHeld()).toList();
        fresh.forEach(Link::hold);
        return List.of(Texts.of("cut: {0}", names(cut)), Texts.of("{0} bytes stuck in it so far", sent(cut)));
    }

    private static long sent(List<Link> links) throws InterruptedException {
        return Eventually.look(
                        LOOK_FOR_BYTES,
                        () -> links.stream().mapToLong(Link::bytes).sum(),
                        bytes -> bytes > 0)
                .last()
                .orElse(0L);
    }

    private static String names(List<Link> links) {
        return links.isEmpty()
                ? "none"
                : String.join(", ", links.stream().map(Link::toString).toList());
    }
}
