package quorumbook.repl.page.failure;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.history.Event;
import quorumbook.labs.observe.Write;
import quorumbook.labs.search.Counterexample;
import quorumbook.labs.search.Counterexample.Step;
import quorumbook.labs.search.Steps;
import quorumbook.labs.text.Texts;
import quorumbook.repl.page.failure.Mark.Shape;

/** Draws the steps of a {@link Counterexample}, and between them what only a diagram has room for. */
final class DiagramRows {
    /** More writes of one step are only shown in the state. */
    private static final int MAX_MARKS = 5;

    private final Episode episode;
    private final Lane server;
    private final List<Row> rows = new ArrayList<>();
    private final Deque<Write> writes;
    private final OperationRows operations;
    private int requests;

    private DiagramRows(Episode episode) {
        this.episode = episode;
        this.server = episode.server();
        this.writes = new ArrayDeque<>(episode.writes());
        this.operations = new OperationRows(episode);
    }

    static List<Row> of(Episode episode, FailedCheck check) {
        DiagramRows all = new DiagramRows(episode);
        List<Event> events = episode.events();
        for (int index = 0; index < events.size(); index++) {
            all.add(index, events.get(index));
        }
        all.operations.flushTo(all.rows);
        Event last = events.get(events.size() - 1);
        all.rows.add(Row.of(last, Mark.note(Shape.VIOLATION, Lane.LAB, check.actual())));
        return all.rows;
    }

    private void add(int index, Event event) {
        while (!writes.isEmpty() && !writes.peek().at().isAfter(event.at())) {
            addWrite(writes.remove());
        }
        if (!operations.accept(event)) {
            Optional<Row> row = Steps.of(List.of(event)).stream()
                    .findFirst()
                    .map(step -> ofStep(index, event, step))
                    .or(() -> ofOther(event).map(mark -> Row.of(event, mark)));
            if (row.isPresent()) {
                operations.flushTo(rows);
                rows.add(row.get());
            }
        }
    }

    private Row ofStep(int index, Event event, Step step) {
        Lane worker = Lane.program(step.worker());
        if (event instanceof Event.Requested request) {
            return new Row(
                    event.at(),
                    Optional.of(event),
                    ++requests,
                    exchange(step, request.ok(), episode.isLost(index)),
                    step.source().stream().toList(),
                    false);
        }
        return Row.of(
                event,
                switch (step.kind()) {
                    case SCENARIO -> Mark.note(Shape.SCENARIO, Lane.LAB, step.text());
                    case DISTURBANCE -> Mark.note(Shape.DISTURBANCE, Lane.LAB, step.text());
                    default ->
                        event instanceof Event.Notified
                                ? new Mark(Shape.WATCH_EVENT, server, worker, step.text())
                                : Mark.note(Shape.NOTE, worker, step.text());
                });
    }

    private List<Mark> exchange(Step step, boolean ok, boolean lost) {
        Lane worker = Lane.program(step.worker());
        if (step.reply().isEmpty()) {
            return List.of(new Mark(Shape.LOST_REQUEST, worker, server, step.text()));
        }
        Shape reply = lost ? Shape.LOST_REPLY : ok ? Shape.REPLY : Shape.ERROR_REPLY;
        return List.of(
                new Mark(Shape.REQUEST, worker, server, step.text()), new Mark(reply, server, worker, step.reply()));
    }

    private Optional<Mark> ofOther(Event event) {
        if (event instanceof Event.Gone gone) {
            return Optional.of(Mark.note(Shape.END, Lane.program(gone.client()), Texts.of(gone.why())));
        }
        // A search describes its own faults, and its state is known at every step.
        return episode.isSearched() ? Optional.empty() : ofScript(event);
    }

    private static Optional<Mark> ofScript(Event event) {
        if (event instanceof Event.Inflicted fault) {
            return ofLab(Shape.DISTURBANCE, fault.fault());
        }
        if (event instanceof Event.Healed healed) {
            return ofLab(Shape.SCENARIO, Texts.of("Fault ended: {0}", healed.fault()));
        }
        if (event instanceof Event.Phase phase) {
            return ofLab(Shape.SCENARIO, Texts.of(phase.name()));
        }
        return Optional.empty();
    }

    private static Optional<Mark> ofLab(Shape shape, String text) {
        return Optional.of(Mark.note(shape, Lane.LAB, text));
    }

    /** The program's own writes have their requests, and those before the first step are the case's set-up. */
    private void addWrite(Write write) {
        if (rows.isEmpty()) {
            return;
        }
        markOf(write).ifPresent(mark -> {
            Row last = rows.get(rows.size() - 1);
            if (last.marks().stream().allMatch(each -> each.from().role() != Lane.Role.PROGRAM)
                    && !last.has(Shape.WATCH_EVENT)) {
                rows.set(rows.size() - 1, (last.marks().size() < MAX_MARKS ? last.with(mark) : last).until(write.at()));
            } else {
                rows.add(new Row(write.at(), Optional.empty(), 0, List.of(mark), List.of(), false));
            }
        });
    }

    private Optional<Mark> markOf(Write write) {
        String name = write.target().substring(write.target().lastIndexOf('/') + 1);
        if (write.kind() == Write.Kind.DELETE_WITH_SESSION) {
            return Optional.of(Mark.note(Shape.NOTE, server, Texts.of("{0} ends with its session", name)));
        }
        String request = switch (write.kind()) {
            case CREATE, CREATE_EPHEMERAL -> "create " + name;
            case SET_DATA -> "setData " + name + " \"" + write.value() + "\"";
            case DELETE -> "delete " + name;
            default -> "";
        };
        return request.isEmpty() || !write.client().isEmpty()
                ? Optional.empty()
                : Optional.of(new Mark(Shape.REQUEST, Lane.LAB, server, request));
    }
}
