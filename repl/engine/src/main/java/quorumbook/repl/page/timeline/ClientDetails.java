package quorumbook.repl.page.timeline;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Waited;
import quorumbook.labs.output.ClientCall;
import quorumbook.labs.output.ThreadState;
import quorumbook.labs.search.Counterexample;
import quorumbook.labs.text.Texts;

/** Describes the workers' Kafka clients and threads in the phase in which a check failed. */
final class ClientDetails {
    private final History history;
    private final List<Event> failureEvents;
    private final Event failure;
    private final List<Event.Diagnostic> diagnostics;

    /**
     * @param failureEvents the events at which the check failed, in their order
     * @param diagnostics the diagnostics of the phase that failed
     */
    ClientDetails(History history, List<Event> failureEvents, List<Event.Diagnostic> diagnostics) {
        this.history = history;
        this.failureEvents = failureEvents;
        this.failure = failureEvents.get(failureEvents.size() - 1);
        this.diagnostics = diagnostics;
    }

    private <E extends Event.Diagnostic> List<E> diagnosticsOfType(Class<E> kind) {
        return diagnostics.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /**
     * Describes the settings of the clients created in the failed phase or, if that phase created no client, of the workers' earlier
     * clients.
     */
    List<String> settings() {
        Set<String> workers = diagnostics.stream().map(Event.Diagnostic::worker).collect(Collectors.toSet());
        List<Event.ClientCreated> created = diagnosticsOfType(Event.ClientCreated.class);
        return ClientText.settings(
                created.isEmpty()
                        ? history.all(Event.ClientCreated.class).stream()
                                .filter(each -> workers.contains(each.worker())
                                        && each.at().isBefore(failure.at()))
                                .toList()
                        : created,
                history.given());
    }

    List<String> calls() {
        List<String> summary = ClientText.summary(diagnosticsOfType(Event.ClientCalled.class).stream()
                .filter(each -> !each.call().isAnyOf("report"))
                .toList());
        // If the send of a lost record succeeded, the client's settings explain the loss, so no call is listed.
        return reportedSend()
                .map(send -> send.getValue().call().state() == ClientCall.State.OK
                        ? List.<String>of()
                        : List.of(ClientText.reportedSend(send.getValue(), send.getKey())))
                .orElse(summary);
    }

    /** The value and last send call of a record that a worker reported as acknowledged and that the failed check refers to. */
    private Optional<Map.Entry<String, Event.ClientCalled>> reportedSend() {
        Set<Long> operations = failureEvents.stream()
                .filter(Event.Ended.class::isInstance)
                .map(event -> ((Event.Ended) event).operation())
                .collect(Collectors.toSet());
        return history.all(Event.Invoked.class).stream()
                .filter(report -> operations.contains(report.operation()))
                .flatMap(report -> report.request().value().flatMap(value -> sendOf(report.client(), value)).stream())
                .findFirst();
    }

    private Optional<Map.Entry<String, Event.ClientCalled>> sendOf(String worker, String value) {
        return diagnosticsOfType(Event.ClientCalled.class).stream()
                .filter(each -> each.worker().equals(worker) && each.call().isAnyOf("send"))
                .filter(each -> each.call().details().equals(value)
                        || each.call().records().stream()
                                .anyMatch(item -> item.value().equals(value)))
                .reduce((earlier, later) -> later)
                .map(send -> Map.entry(value, send));
    }

    /** How many seconds the trial waited before it timed out. Empty if the failure is not a timeout, or if the wait rounds to 0 seconds. */
    Optional<Long> secondsWaited() {
        return Waited.timeoutOf(failure)
                .map(waited -> Math.round(waited.millis() / 1000.0))
                .filter(seconds -> seconds > 0);
    }

    /** Describes where the workers' threads were. Workers with the same thread state share one text. */
    List<String> threads(Optional<Counterexample> example, int width) {
        Map<ThreadState, List<String>> workers = new LinkedHashMap<>();
        diagnosticsOfType(Event.ThreadSeen.class).stream()
                .filter(each -> !each.thread().frames().isEmpty())
                .filter(each -> example.map(counterexample -> counterexample.mayBeStuck(each.worker()))
                        .orElse(true))
                .filter(each ->
                        !(failure instanceof Event.Called call) || call.worker().equals(each.worker()))
                .forEach(each -> workers.computeIfAbsent(each.thread(), any -> new ArrayList<>())
                        .add(OutputText.worker(each.worker())));
        return workers.entrySet().stream()
                .map(each -> ClientText.thread(Texts.join(", ", each.getValue()), each.getKey(), width))
                .toList();
    }

    Optional<String> firstCallingWorker() {
        return diagnosticsOfType(Event.ClientCalled.class).stream()
                .filter(each -> !each.call().isAnyOf("report"))
                .map(Event.ClientCalled::worker)
                .findFirst();
    }
}
