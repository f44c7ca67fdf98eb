package quorumbook.labs.search;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.output.ClientCall;
import quorumbook.labs.output.SourceLine;

/** The calls that the workers of one case made, by which its Kafka requests and its reports get their lines. */
final class ClientCalls {
    private final List<Event.ClientCalled> calls;
    private final List<Event.ClientCreated> clients;

    ClientCalls(History history, Instant from, Instant to) {
        this.calls = history.all(Event.ClientCalled.class).stream()
                .filter(each -> !each.at().isBefore(from) && !each.at().isAfter(to))
                .toList();
        this.clients = history.all(Event.ClientCreated.class).stream()
                .filter(each -> !each.at().isBefore(from))
                .toList();
    }

    List<Event.ClientCalled> all() {
        return calls;
    }

    List<Event.ClientCreated> clients() {
        return clients;
    }

    Stream<String> settings(String worker, String name) {
        return clients.stream()
                .filter(each -> each.worker().equals(worker))
                .flatMap(each -> each.client().value(name).stream());
    }

    /** The call that was under way when the reply came. Empty if there was none, or if several from different lines were. */
    Optional<ClientCall> senderOf(Event.Requested request) {
        List<ClientCall> candidates = candidates(request);
        return candidates.stream().map(ClientCall::source).distinct().count() == 1
                ? Optional.of(candidates.get(0))
                : Optional.empty();
    }

    /** Whether the consumer has sent this commit by itself. */
    boolean isAutomatic(Event.Requested request) {
        return request.operation().equals("commit")
                && candidates(request).isEmpty()
                && commitsAutomatically(request.worker());
    }

    private boolean commitsAutomatically(String worker) {
        return settings(worker, "enable.auto.commit").anyMatch("true"::equals);
    }

    private List<ClientCall> candidates(Event.Requested request) {
        List<ClientCall> running = calls.stream()
                .filter(each -> each.worker().equals(request.worker()) && isRunning(each, request.at()))
                .map(Event.ClientCalled::call)
                .toList();
        Stream<Predicate<ClientCall>> preferences = switch (request.operation()) {
            case "produce" -> Stream.of(call -> call.is("send"));
            case "commit" ->
                Stream.of(
                        call -> isCommit(call) && call.details().equals(request.details()),
                        call -> isCommit(call) && call.details().isEmpty(),
                        // A commit that wakeup() has interrupted may also get its reply during close().
                        call -> call.is("consumer.close") && commitsAutomatically(request.worker()));
            case "sendOffsetsToTransaction", "commitTransaction", "abortTransaction" ->
                Stream.of(call -> call.is(request.operation()));
            default -> Stream.of(call -> call.is("sql"));
        };
        return preferences
                .map(preference -> running.stream().filter(preference).toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private static boolean isCommit(ClientCall call) {
        return call.is("commitSync", "commitAsync");
    }

    private static boolean isRunning(Event.ClientCalled event, Instant at) {
        return !event.at().isAfter(at)
                && (event.call().state() == ClientCall.State.PENDING
                        || !event.endedAt().isBefore(at));
    }

    Optional<SourceLine> sourceOf(Event.Reported report) {
        String text = report.what() + " " + report.value();
        return calls.stream()
                .filter(each -> each.worker().equals(report.worker())
                        && !each.at().isAfter(report.at())
                        && each.call().is("report")
                        && each.call().details().equals(text))
                .reduce((earlier, later) -> later)
                .flatMap(each -> each.call().source());
    }
}
