package quorumbook.labs.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Decides which frames a {@link ClientLink} drops, holds or delays, and records what it did. Thread-safe. */
final class FrameRules {
    private final ConsumerLag lag = new ConsumerLag();
    private boolean cut;
    private boolean held;
    private Duration delay = Duration.ZERO;
    private OptionalLong keptOff = OptionalLong.empty();
    private long callsInVain;
    private Optional<Wanted> wanted = Optional.empty();
    private Optional<Wanted> claimed = Optional.empty();
    private Fate fate = Fate.LOST;
    private final List<String> losses = new ArrayList<>();
    private Optional<String> heldReply = Optional.empty();
    private long heldFrames;
    private long delayedFrames;
    // The fields below last for the life of the link, and are not reset when a fault is healed.
    private final Map<Integer, Long> asked = new HashMap<>();
    private final List<Handshake> handshakes = new ArrayList<>();
    private final Set<Long> abandoned = new HashSet<>();
    private final Set<Long> ended = new HashSet<>();
    private boolean unreachable;
    private long told;
    private int longestPacket;
    private Optional<Meanwhile> meanwhile = Optional.empty();

    /** Selects requests by kind and by the path prefix {@code below}. An empty prefix matches every path. */
    private record Wanted(RequestKind kind, String below) {}

    /** An action to run whenever a matching request has been answered or dropped, before the client learns the result. */
    private record Meanwhile(Wanted request, Runnable act) {}

    /** What the fault does to the targeted request or its reply. */
    enum Fate {
        /** The reply is dropped. */
        LOST,
        /** The reply is held in the proxy, together with all later frames in both directions. */
        HELD,
        /** The request is dropped before the server gets it. */
        NEVER_ARRIVES
    }

    ConsumerLag lag() {
        return lag;
    }

    /** Clears the active fault and its counters, and releases all held frames. */
    synchronized void open() {
        cut = false;
        held = false;
        delay = Duration.ZERO;
        keptOff = OptionalLong.empty();
        callsInVain = 0;
        wanted = Optional.empty();
        claimed = Optional.empty();
        fate = Fate.LOST;
        losses.clear();
        heldReply = Optional.empty();
        heldFrames = 0;
        delayedFrames = 0;
        notifyAll();
    }

    synchronized void cut() {
        cut = true;
        notifyAll();
    }

    synchronized boolean isCut() {
        return cut;
    }

    synchronized void hold() {
        held = true;
    }

    synchronized void delay(Duration by) {
        delay = by;
    }

    synchronized void keepOff(long session) {
        keptOff = OptionalLong.of(session);
    }

    /** Returns whether an attempt to connect with this session must be refused, and counts the attempts for the blocked session. */
    synchronized boolean keepsOff(long session) {
        boolean inVain = keptOff.isPresent() && keptOff.getAsLong() == session;
        callsInVain += inVain ? 1 : 0;
        return inVain || (unreachable && !isAbandoned(session));
    }

    /**
     * Makes the link refuse every session. An abandoned session still gets the answer Expired, which simulates the client's own timeout.
     */
    synchronized void setUnreachable(boolean value) {
        unreachable = value;
    }

    synchronized void ended(long session) {
        ended.add(session);
    }

    synchronized boolean hasEnded(long session) {
        return ended.contains(session);
    }

    synchronized void abandon(long session) {
        abandoned.add(session);
    }

    synchronized boolean isAbandoned(long session) {
        return abandoned.contains(session);
    }

    synchronized long callsInVain() {
        return callsInVain;
    }

    synchronized void want(RequestKind kind, String below, Fate then) {
        wanted = Optional.of(new Wanted(kind, below));
        fate = then;
    }

    /**
     * Returns whether this request is the one that the fault targets. It matches only once, and the filter then moves to {@link #claimed}.
     *
     * @param isAbout tests whether the request has a path with the given prefix
     */
    synchronized boolean claims(int code, Predicate<String> isAbout) {
        Optional<Wanted> met = wanted.filter(each -> each.kind().hasCode(code) && isAbout.test(each.below()));
        if (met.isPresent()) {
            claimed = met;
            wanted = Optional.empty();
        }
        return met.isPresent();
    }

    /** Called when the targeted request arrives. Returns whether it must be dropped before the server gets it. */
    synchronized boolean losesRequest(String evidence) {
        if (fate == Fate.NEVER_ARRIVES) {
            lost(evidence);
        }
        return fate == Fate.NEVER_ARRIVES;
    }

    /** Whether the reply to the targeted request is to be held. */
    synchronized boolean holdsWanted() {
        return fate == Fate.HELD;
    }

    /** Called when the server has refused the targeted request. It changed nothing, so the next matching request is targeted instead. */
    synchronized void refused() {
        wanted = claimed;
    }

    /** Called when the targeted reply arrives. Returns true if it must be dropped. Otherwise the link holds it before it is forwarded. */
    synchronized boolean loses(String evidence) {
        if (fate == Fate.LOST) {
            lost(evidence);
            return true;
        }
        held = true;
        heldReply = Optional.of(evidence);
        return false;
    }

    synchronized Optional<String> heldReply() {
        return heldReply;
    }

    /** Sets the action for matching requests, in place of any earlier one. It is independent of the active fault. */
    synchronized void meanwhile(RequestKind kind, String below, Runnable act) {
        meanwhile = Optional.of(new Meanwhile(new Wanted(kind, below), act));
    }

    /** The action to run once this request has been answered or dropped, if there is one. */
    synchronized Optional<Runnable> meanwhile(int code, Predicate<String> isAbout) {
        return meanwhile
                .filter(each -> each.request().kind().hasCode(code)
                        && isAbout.test(each.request().below()))
                .map(Meanwhile::act);
    }

    synchronized void asked(int code) {
        asked.merge(code, 1L, Long::sum);
    }

    synchronized void shaken(Handshake handshake) {
        handshakes.add(handshake);
        if (handshake.granted() == 0 && !isAbandoned(handshake.asked())) {
            ended(handshake.asked());
        }
    }

    synchronized List<Handshake> handshakes() {
        return List.copyOf(handshakes);
    }

    synchronized void told() {
        told++;
    }

    /** Updates the size of the longest packet. The frame includes its length prefix. */
    synchronized void saw(byte[] frame) {
        longestPacket = Math.max(longestPacket, frame.length - Integer.BYTES);
    }

    synchronized int longestPacket() {
        return longestPacket;
    }

    synchronized long requests() {
        return asked.values().stream().mapToLong(Long::longValue).sum();
    }

    synchronized long requests(RequestKind kind) {
        return asked.entrySet().stream()
                .filter(each -> kind.hasCode(each.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    synchronized long notifications() {
        return told;
    }

    synchronized void lost(String evidence) {
        losses.add(evidence);
    }

    synchronized List<String> losses() {
        return List.copyOf(losses);
    }

    synchronized long heldFrames() {
        return heldFrames;
    }

    synchronized long delayedFrames() {
        return delayedFrames;
    }

    /** Blocks a frame that arrived at {@code nanos} for as long as it is held or delayed, or until its connection is closed. */
    synchronized void pass(long nanos, BooleanSupplier over) throws InterruptedException {
        boolean wasHeld = false;
        boolean wasDelayed = false;
        while (!over.getAsBoolean()) {
            long left = nanos + delay.toNanos() - System.nanoTime();
            if (held) {
                heldFrames += wasHeld ? 0 : 1;
                wasHeld = true;
                wait();
            } else if (left > 0) {
                delayedFrames += wasDelayed ? 0 : 1;
                wasDelayed = true;
                wait(left / 1_000_000 + 1);
            } else {
                return;
            }
        }
    }

    /** Wakes the waiting frames, so that those of a closed connection stop waiting. */
    synchronized void wake() {
        notifyAll();
    }
}
