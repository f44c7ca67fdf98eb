package quorumbook.repl.page.timeline;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Outcome;
import quorumbook.labs.history.Position;
import quorumbook.labs.kit.Message;
import quorumbook.labs.output.OutputEntry;

/**
 * Converts the events of clients and workers to timeline marks. An operation is normally shown as one moment, at its end. Its start gets a
 * separate moment only if an event other than an operation or output happened while it was running.
 */
final class Clients {
    private static final int MAX_OUTPUT_WIDTH = 120;

    private final Stretches stretches;
    private final Map<Long, Event.Invoked> begun = new HashMap<>();
    private final Set<Integer> toldAtTheEnd = new HashSet<>();
    private final Set<Long> quiet = new HashSet<>();

    Clients(List<Event> events, Stretches stretches) {
        this.stretches = stretches;
        Map<Long, Integer> open = new HashMap<>();
        int lastOther = -1;
        for (int index = 0; index < events.size(); index++) {
            Event event = events.get(index);
            if (event instanceof Event.Invoked invoked) {
                begun.putIfAbsent(invoked.operation(), invoked);
                open.putIfAbsent(invoked.operation(), index);
            } else if (event instanceof Event.Ended ended) {
                Integer from = open.remove(ended.operation());
                if (from != null && lastOther < from) {
                    toldAtTheEnd.add(from);
                    quiet.add(ended.operation());
                }
            } else if (!(event instanceof Event.Output)) {
                lastOther = index;
            }
        }
    }

    boolean isToldAtItsEnd(int index) {
        return toldAtTheEnd.contains(index);
    }

    /** The events that this event's moment shows: the event itself and, if an operation's start was merged into it, that start. */
    List<Event> told(Event event) {
        return event instanceof Event.Ended ended && quiet.contains(ended.operation())
                ? List.of(begun.get(ended.operation()), ended)
                : List.of(event);
    }

    Optional<List<Mark>> marks(Event event) {
        return mark(event).map(List::of);
    }

    private Optional<Mark> mark(Event event) {
        if (event instanceof Event.Invoked invoked) {
            String words = Message.of("{0} asks: {1}", invoked.client(), invoked.request());
            return Optional.of(Mark.of(Lane.client(invoked.client()), Sign.ASKS, words));
        }
        if (event instanceof Event.Ended ended) {
            return Optional.of(ended(ended));
        }
        if (event instanceof Event.SessionOpened opened) {
            String words = Message.of("you opened session 0x{0}", Long.toHexString(opened.session()));
            return Optional.of(Mark.of(Lane.LEARNER, Sign.SESSION, words));
        }
        if (event instanceof Event.SessionEnded ended) {
            String words = Message.of(
                    ended.expired()
                            ? "your session 0x{0} expired, zxid {1}"
                            : "your session 0x{0} was closed, zxid {1}",
                    Long.toHexString(ended.session()),
                    ended.zxid());
            return Optional.of(Mark.of(Lane.LEARNER, Sign.GONE, words));
        }
        if (event instanceof Event.Predicted predicted) {
            String words = Message.of("you locked in an answer: {0} = {1}", predicted.question(), predicted.answer());
            return Optional.of(Mark.of(Lane.LEARNER, Sign.SEALED, words));
        }
        return ofWorker(event).or(() -> holding(event)).or(() -> SearchMarks.of(event));
    }

    private static Mark ofOutput(Event.Output output) {
        OutputEntry entry = output.entry();
        String text = OutputText.headline(entry, MAX_OUTPUT_WIDTH);
        String words = entry.exception().stream()
                .flatMap(trace -> trace.frames().stream())
                .findFirst()
                .map(frame -> Message.of(
                        "{0}: {1}, at {2}", output.worker(), text, OutputText.frame(frame, MAX_OUTPUT_WIDTH)))
                .orElseGet(() -> Message.of(
                        entry.kind() == OutputEntry.Kind.LINE ? "{0} printed: {1}" : "{0}: {1}",
                        output.worker(),
                        text));
        return Mark.of(Lane.client(output.worker()), entry.exception().isEmpty() ? Sign.USED : Sign.REFUSED, words);
    }

    private static Optional<Mark> ofWorker(Event event) {
        if (event instanceof Event.Output output) {
            return Optional.of(ofOutput(output));
        }
        if (event instanceof Event.Reported report) {
            return Optional.of(Mark.of(
                    Lane.client(report.worker()),
                    Sign.USED,
                    Message.of(
                                    report.value().isEmpty() ? "{0} reported {1}" : "{0} reported {1} {2}",
                                    report.worker(),
                                    report.what(),
                                    report.value())
                            .strip()));
        }
        if (event instanceof Event.Called call) {
            String end = Message.of(call.end().name().toLowerCase(Locale.ROOT).replace('_', ' '));
            // The value of an EXITED call already says that the JVM exited.
            String outcome =
                    call.end() == Event.CallEnd.EXITED ? call.value() : Message.of("{0} {1}", end, call.value());
            String words = Message.of(
                            "{0}: {1} {2}",
                            call.worker(), call.method(), call.value().isEmpty() ? end : outcome)
                    .strip();
            return Optional.of(Mark.of(
                    Lane.client(call.worker()),
                    call.end() == Event.CallEnd.RETURNED ? Sign.ACKNOWLEDGED : Sign.REFUSED,
                    words));
        }
        if (event instanceof Event.Awaited wait) {
            String words = wait.actual().equals(wait.expected())
                    ? Message.of("{0}: {1} is {2}", wait.worker(), Message.of(wait.subject()), wait.actual())
                    : Message.of(
                            "{0}: {1} is {2}, and not {3}",
                            wait.worker(), Message.of(wait.subject()), wait.actual(), wait.expected());
            return Optional.of(Mark.of(
                    Lane.client(wait.worker()),
                    wait.actual().equals(wait.expected()) ? Sign.SEEN : Sign.REFUSED,
                    words));
        }
        return Optional.empty();
    }

    private Mark ended(Event.Ended ended) {
        Event.Invoked invoked = begun.get(ended.operation());
        if (invoked == null) {
            return Mark.of(
                    Lane.WORKBOOK, Sign.UNKNOWN, Message.of("operation {0} ended and never began", ended.operation()));
        }
        Lane lane = Lane.client(invoked.client());
        String words = Message.of("{0}: {1}", invoked.client(), invoked.request());
        if (ended.outcome() instanceof Outcome.Ok ok) {
            String where = ok.position().map(Clients::words).orElse("");
            return Mark.of(lane, Sign.ACKNOWLEDGED, Message.of("{0} acknowledged{1}", words, where));
        }
        return ended.outcome() instanceof Outcome.Failed failed
                ? Mark.of(lane, Sign.REFUSED, Message.of("{0} refused ({1})", words, failed.error()))
                : Mark.of(
                        lane,
                        Sign.UNKNOWN,
                        Message.of("{0}, outcome unknown ({1})", words, ((Outcome.Unknown) ended.outcome()).error()));
    }

    private static String words(Position position) {
        return position.log().equals(Position.ENSEMBLE)
                ? Message.of(", zxid 0x{0}", Long.toHexString(position.at()))
                : Message.of(", offset {0} of {1}", position.at(), position.log());
    }

    private Optional<Mark> holding(Event event) {
        if (event instanceof Event.Queued queued) {
            String words =
                    Message.of("{0} waits for {1} in place {2}", queued.client(), queued.resource(), queued.place());
            return Optional.of(turned(queued.client(), State.WAITS, Sign.WAITS, words));
        }
        if (event instanceof Event.Acquired acquired) {
            String words = Message.of("{0} acquired {1}", acquired.client(), acquired.resource());
            return Optional.of(turned(acquired.client(), State.HOLDS, Sign.ACQUIRED, words));
        }
        if (event instanceof Event.Released released) {
            String words = Message.of("{0} released {1}", released.client(), released.resource());
            return Optional.of(turned(released.client(), State.IS_THERE, Sign.RELEASED, words));
        }
        if (event instanceof Event.Gone gone) {
            return Optional.of(turned(
                    gone.client(),
                    State.GONE,
                    Sign.GONE,
                    Message.of("{0} is gone: {1}", gone.client(), Message.of(gone.why()))));
        }
        return event instanceof Event.Used used
                ? Optional.of(Mark.of(
                        Lane.client(used.client()),
                        Sign.USED,
                        Message.of("{0} used {1}", used.client(), used.resource())))
                : Optional.empty();
    }

    private Mark turned(String client, State state, Sign sign, String words) {
        stretches.begin(Lane.client(client), state);
        return Mark.of(Lane.client(client), sign, words);
    }
}
