package quorumbook.labs.kit;

import java.util.function.Predicate;
import java.util.stream.Stream;
import quorumbook.labs.fault.ClientRequest;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Sentence;

/** Something that may happen at a request or a report of the program. A {@link Search} tries it wherever it applies. */
public final class Disturbance {
    enum Timing {
        BEFORE_REQUEST,
        BEFORE_REPLY,
        DURING_REPORT
    }

    /** An action that depends on the request at which it happens. */
    @FunctionalInterface
    public interface RequestAction {
        void run(ClientRequest request) throws Exception;
    }

    record Effect(Sentence description, RequestAction action, Kind kind) {
        enum Kind {
            CHANGE,
            DISCONNECTION,
            INTERLEAVING
        }

        boolean disconnects() {
            return kind == Kind.DISCONNECTION;
        }
    }

    final Effect effect;
    final Timing timing;
    final Predicate<ClientRequest> filter;
    /** 0 if it can happen only once in a case. */
    final int repeats;

    final boolean recoveryOnly;

    private Disturbance(
            Effect effect, Timing timing, Predicate<ClientRequest> filter, int repeats, boolean recoveryOnly) {
        this.effect = effect;
        this.timing = timing;
        this.filter = filter;
        this.repeats = repeats;
        this.recoveryOnly = recoveryOnly;
    }

    private static Disturbance of(Effect effect) {
        return new Disturbance(effect, Timing.BEFORE_REPLY, request -> true, 0, false);
    }

    /** The request never arrives, and the connection is lost. */
    public static Disturbance lostRequest() {
        return disconnection("the connection is lost, and this request never arrives", () -> {})
                .beforeRequest()
                .repeated(1);
    }

    /** The server handles the request, and the connection is lost instead of the reply. */
    public static Disturbance lostReply() {
        return disconnection("the connection is lost, and this reply never arrives", () -> {})
                .repeated(1);
    }

    /** Like {@link #lostReply}, and the worker's sessions end before it reconnects. */
    public static Disturbance expiry(Worker worker) {
        return disconnection("this reply is lost, and the session expires", worker::expireSessions)
                .repeated(1);
    }

    /** Like {@link #lostReply}, and the action runs before the worker reconnects. The watch events that it causes are lost too. */
    public static Disturbance disconnection(String description, Trial.Action action, Object... arguments) {
        return of(new Effect(Sentence.of(description, arguments), request -> action.run(), Effect.Kind.DISCONNECTION));
    }

    /** The action runs after the server has handled a request, and before the program gets the reply. */
    public static Disturbance change(String description, Trial.Action action, Object... arguments) {
        return changeAt(description, request -> action.run(), arguments);
    }

    /** Like {@link #change}, for an action such as "delete the znode that was read". */
    public static Disturbance changeAt(String description, RequestAction action, Object... arguments) {
        return of(new Effect(Sentence.of(description, arguments), action, Effect.Kind.CHANGE));
    }

    /**
     * Like {@link #change}, and a synchronous ZooKeeper call returns only after the client's event thread has handled the resulting
     * events. It returns earlier if a watcher blocks, and after 3 s at the latest. Call {@link Worker#prepare} first.
     */
    public static Disturbance earlyWatcher(
            Worker worker, String description, Trial.Action action, Object... arguments) {
        return change(
                description,
                () -> {
                    action.run();
                    worker.delayReturn();
                },
                arguments);
    }

    /** One of two interleaved workers pauses, and the action lets the other one run. */
    static Disturbance pause(Worker paused, Worker other, Trial.Action action) {
        return of(new Effect(
                Sentence.of("{0} pauses here, and {1} runs", paused.name(), other.name()),
                request -> action.run(),
                Effect.Kind.INTERLEAVING));
    }

    /** Happens while the request is on its way to the server. */
    public Disturbance beforeRequest() {
        return new Disturbance(effect, Timing.BEFORE_REQUEST, filter, repeats, recoveryOnly);
    }

    /** Happens inside a call of {@code report(what, …)}. As a request, a report has {@code what} as its path and its value as details. */
    public Disturbance duringReport(String what) {
        if (effect.disconnects()) {
            throw new IllegalArgumentException("A report has no connection to lose. Use change(…) with Worker.cutOff.");
        }
        return new Disturbance(effect, Timing.DURING_REPORT, filter, repeats, recoveryOnly)
                .where(report -> report.path().equals(what));
    }

    /** Only at requests of these kinds. */
    public Disturbance on(RequestKind... kinds) {
        return where(request -> Stream.of(kinds).anyMatch(request::is));
    }

    /** Only where the condition holds. It must not block. */
    public Disturbance where(Predicate<ClientRequest> condition) {
        return new Disturbance(effect, timing, filter.and(condition), repeats, recoveryOnly);
    }

    /** It can happen again in the recovery from itself, and some cases have so many disturbances in a row. */
    public Disturbance repeated(int times) {
        return new Disturbance(effect, timing, filter, times, recoveryOnly);
    }

    /** Never as the first disturbance of a case, for example because an earlier search has tried that. */
    public Disturbance onlyInRecovery() {
        return new Disturbance(effect, timing, filter, repeats, true);
    }
}
