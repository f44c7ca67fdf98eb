package quorumbook.repl.page.timeline;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.Message;
import quorumbook.labs.output.ExceptionTrace;
import quorumbook.labs.output.OutputEntry.Kind;

/**
 * The exceptions and last printed lines that are shown with a failed check.
 *
 * @param worker whose log has the most important of them
 */
public record FailureDetails(List<Row> rows, Optional<String> worker) {
    public static final FailureDetails NONE = new FailureDetails(List.of(), Optional.empty());

    /** A NullPointerException says what was null at the end of its message. */
    private static final int MAX_HEADLINE = 160;

    /** @param label empty if the row continues the one above */
    public record Row(String label, String text) {}

    /** How much is shown. */
    public enum Size {
        /** Beside the labels, in a terminal of 80 columns and 24 rows. */
        SCREEN(67, 2, 2),
        PAGE(200, 4, 5);

        private final int width;
        private final int frames;
        private final int lines;

        Size(int width, int frames, int lines) {
            this.width = width;
            this.frames = frames;
            this.lines = lines;
        }
    }

    /** @param failure the indices of the events at which the check failed */
    public static FailureDetails of(History history, List<Integer> failure, Size size) {
        List<Event> events = history.withoutOutput().events();
        int last = failure.stream()
                .filter(index -> index >= 0 && index < events.size())
                .reduce(Math::max)
                .orElse(-1);
        // A missing or wrong prediction has nothing to do with the program.
        if (last < history.lastNoted(History.TRIAL).orElse(0)) {
            return NONE;
        }
        Instant phaseEnd = events.stream()
                .skip(last + 1L)
                .filter(Event.Phase.class::isInstance)
                .map(Event::at)
                .findFirst()
                .orElse(Instant.MAX);
        List<Event.Output> output = history.all(Event.Output.class).stream()
                .filter(event -> event.at().isBefore(phaseEnd))
                .toList();
        List<Event.Output> exceptions = exceptions(output, history.part(0, last + 1), size);
        List<Event.Output> printed = output.stream()
                .filter(event -> event.entry().kind() == Kind.LINE
                        && !event.entry().text().isBlank())
                .toList();
        printed = printed.subList(Math.max(0, printed.size() - size.lines), printed.size());

        List<Row> rows = new ArrayList<>();
        exceptions.forEach(each -> addException(rows, each, events.get(last), size));
        addGroup(
                rows,
                Message.of("printed"),
                printed.stream()
                        .map(each -> withWorker(each, size.width - each.worker().length() - 2))
                        .toList());
        return new FailureDetails(
                rows,
                Stream.concat(exceptions.stream(), printed.stream())
                        .map(Event.Output::worker)
                        .findFirst());
    }

    /** The one that ended a call, and the last one that the program never saw. Without those, the last one that it printed. */
    private static List<Event.Output> exceptions(List<Event.Output> output, History untilFailure, Size size) {
        List<Event.Output> unhandled = Stream.concat(
                        last(output, Set.of(Kind.CALL)).filter(thrown -> !returnedSince(thrown, untilFailure)).stream(),
                        last(output, Set.of(Kind.CALLBACK, Kind.THREAD, Kind.TASK)).stream())
                .limit(size == Size.SCREEN ? 1 : 2)
                .toList();
        return unhandled.isEmpty() ? last(output, Set.of(Kind.CAUGHT)).stream().toList() : unhandled;
    }

    /** Then the trial has accepted the exception. */
    private static boolean returnedSince(Event.Output thrown, History history) {
        return history.all(Event.Called.class).stream()
                .anyMatch(call -> call.worker().equals(thrown.worker())
                        && call.end() == Event.CallEnd.RETURNED
                        && call.at().isAfter(thrown.at()));
    }

    private static Optional<Event.Output> last(List<Event.Output> output, Set<Kind> kinds) {
        return output.stream()
                .filter(event -> kinds.contains(event.entry().kind())
                        && !event.entry().exception().isEmpty())
                .reduce((earlier, later) -> later);
    }

    private static void addException(List<Row> rows, Event.Output thrown, Event failure, Size size) {
        List<ExceptionTrace> chain = thrown.entry().exception();
        String headline = chain.get(0).headline();
        if (!(thrown.entry().kind() == Kind.CALL
                && failure instanceof Event.Called call
                && call.value().equals(headline))) {
            rows.add(new Row(Message.of("exception"), withWorker(thrown, MAX_HEADLINE)));
        }
        // The line that wraps an exception says less than the line that caused it.
        ExceptionTrace origin = chain.stream()
                .filter(trace -> !trace.frames().isEmpty())
                .reduce((outer, cause) -> cause)
                .orElse(chain.get(0));
        if (!headline.contains(origin.headline())) {
            rows.add(new Row(Message.of("caused by"), OutputText.cut(origin.headline(), size.width)));
        }
        addGroup(
                rows,
                Message.of("at"),
                origin.frames().stream()
                        .limit(size.frames)
                        .map(frame -> OutputText.frame(frame, size.width))
                        .toList());
    }

    private static String withWorker(Event.Output event, int width) {
        return Message.of("{0}: {1}", event.worker(), OutputText.headline(event.entry(), width));
    }

    private static void addGroup(List<Row> rows, String label, List<String> texts) {
        for (int index = 0; index < texts.size(); index++) {
            rows.add(new Row(index == 0 ? label : "", texts.get(index)));
        }
    }
}
