package quorumbook.repl.page.timeline;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Note;
import quorumbook.labs.search.CausalOrder;

/**
 * An attempt's history, arranged in lanes and numbered moments. Every event belongs to one moment, except for the older part of long output
 * and the other diagnostics, which {@code /logs} shows.
 */
public record Timeline(List<Lane> lanes, List<Moment> moments, List<Stretch> stretches, List<Trouble> troubles) {
    /** The name of an {@link Event.Noted} that holds a line which the learner typed. */
    public static final String TYPED = "typed by the learner";

    /** The note with the sentence that describes a log truncation. The note's subject is the broker. */
    public static final Note<String> DISCARDED = Note.text("discarded:");

    /** The number of output entries that are shown. More would hide the other events, and the workers' logs have the rest. */
    private static final int MAX_OUTPUT = 100;

    public Timeline {
        lanes = List.copyOf(lanes);
        moments = List.copyOf(moments);
        stretches = List.copyOf(stretches);
        troubles = List.copyOf(troubles);
    }

    /** Builds the timeline of a history, whose events may be in any order, and marks the events at which claims failed. */
    public static Timeline of(History history, List<Break> breaks) {
        return of(history, breaks, event -> false);
    }

    /** Leaves out what an exercise has noted for its own checks, unless a failed claim refers to it. */
    public static Timeline withoutInternalNotes(History history, List<Break> breaks) {
        return of(history, breaks, Looks::isInternalNote);
    }

    private static Timeline of(History history, List<Break> breaks, Predicate<Event> isOptional) {
        List<Event.Output> output = history.all(Event.Output.class);
        List<Event> events = Stream.concat(
                        history.events().stream()
                                .filter(event ->
                                        !(event instanceof Event.Diagnostic || event instanceof Event.WritesSeen)),
                        output.stream().skip(Math.max(0, output.size() - MAX_OUTPUT)))
                .sorted(Comparator.comparing(CausalOrder.of(history)::timeOf))
                .toList();
        Telling telling = new Telling(new History(history.given(), events), breaks);
        telling.tellExcept(isOptional);
        List<Moment> moments = telling.moments();
        List<Lane> lanes = Stream.concat(
                        moments.stream()
                                .flatMap(moment -> moment.marks().stream())
                                .map(Mark::lane),
                        telling.stretches().stream().map(Stretch::lane))
                .distinct()
                .sorted()
                .toList();
        return new Timeline(lanes, moments, telling.stretches(), telling.troubles());
    }

    public boolean isEmpty() {
        return moments.isEmpty();
    }

    /**
     * Returns this timeline if it has at most {@code most} moments, or else one in which consecutive acknowledged operations share a
     * moment.
     */
    public Timeline folded(int most) {
        return moments.size() <= most ? this : Folding.of(this);
    }

    /** The moment that shows the event. */
    public Optional<Moment> momentOf(Event event) {
        return moments.stream()
                .filter(moment -> moment.events().contains(event))
                .findFirst();
    }

    /** The time from the first moment to the given one. */
    public Duration since(Moment moment) {
        return Duration.between(begin(), moment.at());
    }

    public Instant begin() {
        return moments.isEmpty() ? Instant.EPOCH : moments.get(0).at();
    }

    /** The lane's state directly after the moment with that number. */
    Optional<State> state(Lane lane, int number) {
        return stretches.stream()
                .filter(stretch -> stretch.lane().equals(lane) && stretch.follows(number))
                .map(Stretch::state)
                .findFirst();
    }

    boolean isTroubled(Lane lane, int number) {
        return troubles.stream().anyMatch(trouble -> trouble.lanes().contains(lane) && trouble.follows(number));
    }
}
