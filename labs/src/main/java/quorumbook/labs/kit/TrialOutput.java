package quorumbook.labs.kit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import quorumbook.labs.history.Event;
import quorumbook.labs.output.ProgramLog;

/** Collects the logs of the workers of a trial or case. They stay out of its journal, so that no scenario or check sees them. */
final class TrialOutput {
    // Guarded by this.
    private final List<Event.Output> events = new ArrayList<>();
    private final Map<String, List<ProgramLog.Request>> requests = new HashMap<>();
    private List<Event.Output> ofCase = List.of();

    synchronized void add(String worker, ProgramLog log) {
        log.output().forEach(each -> events.add(new Event.Output(each.at(), worker, each.entry())));
        requests.put(worker, log.requests());
    }

    /** A trial keeps the output of one case, since the workers of all cases have the same names. */
    synchronized void replaceCase(List<Event.Output> output) {
        ofCase = output;
    }

    synchronized List<Event.Output> events() {
        return Stream.concat(events.stream(), ofCase.stream())
                .sorted(Comparator.comparing(Event::at))
                .toList();
    }

    /** The same events, in which requests name the lines that sent them. */
    synchronized List<Event> withSources(List<Event> history) {
        List<Event> located = history;
        for (Map.Entry<String, List<ProgramLog.Request>> worker : requests.entrySet()) {
            located = RequestSources.addTo(located, worker.getKey(), worker.getValue());
        }
        return located;
    }
}
