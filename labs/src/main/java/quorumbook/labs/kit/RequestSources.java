package quorumbook.labs.kit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import quorumbook.labs.fault.ClientRequest;
import quorumbook.labs.history.Event;
import quorumbook.labs.output.ProgramLog;
import quorumbook.labs.output.SourceLine;

/**
 * Finds the line that sent each request of a worker. Its clients have queued every request that the proxy saw, and perhaps more,
 * which a lost connection dropped. So a request may be one of several queued ones, and it gets a line only if all of those agree.
 */
final class RequestSources {
    private RequestSources() {}

    private record Key(String operation, String path) {}

    static List<Event> addTo(List<Event> events, String worker, List<ProgramLog.Request> queued) {
        Map<Key, List<ProgramLog.Request>> queuedByKey = queued.stream()
                .collect(Collectors.groupingBy(request ->
                        new Key(ClientRequest.zooKeeperOperation(request.type()).orElse(""), request.path())));
        List<Event> located = new ArrayList<>(events);
        indicesOfRequests(events, worker).forEach((key, seen) -> {
            List<ProgramLog.Request> sent = queuedByKey.getOrDefault(key, List.of());
            int dropped = sent.size() - seen.size();
            boolean inOrder = sent.stream().noneMatch(ProgramLog.Request::overlaps);
            for (int nth = 0; dropped >= 0 && nth < seen.size(); nth++) {
                int index = seen.get(nth);
                commonSource(inOrder ? sent.subList(nth, nth + dropped + 1) : sent)
                        .ifPresent(line -> located.set(index, ((Event.Requested) events.get(index)).sentFrom(line)));
            }
        });
        return located;
    }

    private static Map<Key, List<Integer>> indicesOfRequests(List<Event> events, String worker) {
        Map<Key, List<Integer>> indices = new HashMap<>();
        for (int index = 0; index < events.size(); index++) {
            if (events.get(index) instanceof Event.Requested request
                    && request.worker().equals(worker)) {
                Key key = new Key(request.operation(), request.operation().equals("multi") ? "" : request.path());
                indices.computeIfAbsent(key, any -> new ArrayList<>()).add(index);
            }
        }
        return indices;
    }

    private static Optional<SourceLine> commonSource(List<ProgramLog.Request> candidates) {
        Optional<SourceLine> first = candidates.get(0).source();
        return candidates.stream().allMatch(each -> each.source().equals(first)) ? first : Optional.empty();
    }
}
