package quorumbook.labs.kit;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import quorumbook.labs.history.Event;
import quorumbook.labs.output.ClientCall;

/** Chooses which of a worker's calls a history keeps. */
final class CallLog {
    private static final int MAX_CALLS = 200;

    private CallLog() {}

    /** The calls as they were at that moment. Of too many, the reports are left out, similar sends are merged, and the last stay. */
    static List<Event.ClientCalled> until(Instant end, List<Event.ClientCalled> calls) {
        List<Event.ClientCalled> kept = calls.stream()
                .filter(each -> !each.at().isAfter(end))
                .map(each -> each.endedAt().isAfter(end) ? pending(each) : each)
                .toList();
        if (kept.size() > MAX_CALLS) {
            kept = merged(
                    kept.stream().filter(each -> !each.call().is("report")).toList());
        }
        return kept.subList(Math.max(0, kept.size() - MAX_CALLS), kept.size());
    }

    private static Event.ClientCalled pending(Event.ClientCalled event) {
        ClientCall call = event.call();
        return new Event.ClientCalled(
                event.at(),
                event.worker(),
                new ClientCall(
                        call.operation(),
                        call.details(),
                        call.times(),
                        0,
                        ClientCall.State.PENDING,
                        "",
                        List.of(),
                        call.source()));
    }

    private static List<Event.ClientCalled> merged(List<Event.ClientCalled> calls) {
        List<Event.ClientCalled> merged = new ArrayList<>();
        for (Event.ClientCalled next : calls) {
            int last = merged.size() - 1;
            if (last >= 0 && merged.get(last).call().isSimilarSend(next.call())) {
                merged.set(last, merged.get(last).followedBy(next));
            } else {
                merged.add(next);
            }
        }
        return merged;
    }
}
