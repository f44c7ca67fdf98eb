package quorumbook.repl.classroom.room;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import quorumbook.repl.classroom.protocol.Timing;

/** Compares a row's hand-ins with its due time, so that the learner and the teacher see late work before it is graded. */
final class HandInTimes {
    private HandInTimes() {}

    /** Returns the timing of each of these exercises that has a version. */
    static Map<String, Timing> of(List<ArrivalLog.Received> versions, List<String> exercises, Instant due) {
        // The due minute itself is punctual.
        Instant end = due.plus(Duration.ofMinutes(1));
        return versions.stream()
                .filter(each -> exercises.contains(each.exercise()))
                .collect(Collectors.toMap(ArrivalLog.Received::exercise, each -> timing(each, end), HandInTimes::both));
    }

    private static Timing timing(ArrivalLog.Received version, Instant end) {
        if (version.time().map(end::isAfter).orElse(true)) {
            return Timing.PUNCTUAL;
        }
        return version.firstSent()
                .filter(sent -> sent.time().isBefore(end))
                .map(sent -> sent.classWasOff() ? Timing.CLASS_WAS_OFF : Timing.DELAYED)
                .orElse(Timing.LATE);
    }

    /** What the teacher has to decide matters most. */
    private static Timing both(Timing one, Timing other) {
        List<Timing> both = List.of(one, other);
        if (both.contains(Timing.DELAYED)) {
            return Timing.DELAYED;
        }
        if (both.contains(Timing.CLASS_WAS_OFF)) {
            return Timing.CLASS_WAS_OFF;
        }
        return one == other ? one : Timing.LATE_VERSION;
    }
}
