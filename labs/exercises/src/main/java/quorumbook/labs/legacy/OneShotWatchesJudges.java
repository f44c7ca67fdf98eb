package quorumbook.labs.legacy;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.skipped;
import static quorumbook.labs.kit.Verdicts.unknown;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Polling;
import quorumbook.labs.kit.Typos;
import quorumbook.labs.kit.Worker;

/** Judges stored histories of revision 1 of the exercise {@code zookeeper/one-shot-watches}. */
@SuppressWarnings("deprecation") // This judge must not change, so it keeps using deprecated API.
record OneShotWatchesJudges(Evidence trial, List<String> written, List<Event.Noted> reports, List<Sample> samples) {
    static final int GAPS = 5;
    static final int BURSTS = 45;

    // Each of these three notes is the number of watches on the znode, once the program has had time to react. A burst
    // is a quick series of writes. A gap is a write between the program's read and its next request.
    private static final Note<Long> AFTER_START = Note.number("watches-after-start");
    private static final Note<Long> AFTER_BURST = Note.number("watches-after-burst");
    private static final Note<Long> AFTER_GAP = Note.number("watches-after-gap");
    private static final Note<Long> REQUESTS = Note.number("requests");
    private static final Note<Long> READS = Note.number("reads");
    private static final Note<Long> MISSED_AFTER_FIRST_READ = Note.number("missed-behind-the-first-read");

    private static final Note<String> REPORTED = Note.text("value-reported");

    /** The name that the program passed to {@code report} instead of the required name "value". */
    private static final Note<String> OTHER_REPORT = Note.text("otherwise-reported");

    /** The state after the program had time to react to a change. Change 0 is the initial value. */
    record Sample(Event.Noted event, int change, String written, Optional<String> reported) {
        long watches() {
            return AFTER_BURST.read(event);
        }

        boolean isNewestValueReported() {
            return reported.equals(Optional.of(written));
        }
    }

    static Map<String, Judge> judges() {
        return Map.of(
                "first-value-is-reported",
                e -> of(e).firstValueIsReported(),
                "one-watch-is-set",
                e -> of(e).oneWatchIsSet(),
                "no-write-is-missed-between-requests",
                e -> of(e).noWriteIsMissed(),
                "newest-value-is-reported",
                e -> of(e).newestValueIsReported(),
                "values-were-read",
                e -> of(e).valuesWereRead(),
                "asks-only-when-told",
                e -> of(e).doesNotPoll());
    }

    /** Ignores the reports after the final idle period, in which the trial counted requests. */
    private static OneShotWatchesJudges of(Evidence evidence) {
        Evidence trial = evidence.lastTrial();
        List<String> written = new ArrayList<>();
        List<Event.Noted> reports = new ArrayList<>();
        List<Sample> samples = new ArrayList<>();
        int changes = 0;
        for (Event event : trial.before(Polling.REQUESTS).history().events()) {
            if (event instanceof Event.Invoked write) {
                write.request().value().ifPresent(written::add);
            } else if (REPORTED.matches(event)) {
                reports.add((Event.Noted) event);
            } else if (Stream.of(AFTER_START, AFTER_BURST, AFTER_GAP).anyMatch(note -> note.matches(event))) {
                changes += AFTER_START.matches(event) ? 0 : 1;
                samples.add(new Sample(
                        (Event.Noted) event,
                        changes,
                        last(written).orElse(Message.of("nothing")),
                        last(reports).map(Event.Noted::value)));
            }
        }
        return new OneShotWatchesJudges(trial, written, reports, samples);
    }

    private static <T> Optional<T> last(List<T> items) {
        return items.stream().reduce((earlier, later) -> later);
    }

    Verdict firstValueIsReported() {
        Checks.requireCallable(trial, "follow(String path)");
        Sample first = require(samples.stream().findFirst(), "the lab did not wait for the first value");
        if (first.change() > 0 || first.isNewestValueReported()) {
            return pass("the first value was reported");
        }
        Failure failure = failure(first, "report(\"value\", \"{0}\") for a znode with that value", first.written());
        return first.reported()
                .map(value -> failure.actual("you reported {0}", Typos.visible(value)))
                .or(() -> trial.find(OTHER_REPORT)
                        .map(what -> failure.actual("you reported \"{0}\" and no \"value\"", what)))
                .orElseGet(() -> failure.actual("nothing was reported"));
    }

    Verdict oneWatchIsSet() {
        for (Sample sample : samples) {
            if (sample.isNewestValueReported() && sample.watches() != 1) {
                return failure(sample, "one watch on the znode whenever its newest value is reported")
                        .actual("{0} watches after change {1}", sample.watches(), sample.change());
            }
        }
        // A program that missed a change may still have its first watch.
        boolean watchedAgain = samples.stream()
                .anyMatch(sample -> sample.change() > 0
                        && sample.watches() == 1
                        && (sample.isNewestValueReported() || !AFTER_GAP.matches(sample.event())));
        return watchedAgain
                ? pass("one watch after each of {0} changes", samples.size())
                : incomplete("the value was not changed");
    }

    Verdict noWriteIsMissed() {
        if (trial.has(MISSED_AFTER_FIRST_READ)) {
            return trial.expected("a report of the value written between your very first read and your next request")
                    .at(MISSED_AFTER_FIRST_READ)
                    .actual("it was not reported within 10 s");
        }
        return judgeNewestValueReported(
                AFTER_GAP, GAPS, "a report of {0}, which was written between your read and your next request");
    }

    Verdict newestValueIsReported() {
        return judgeNewestValueReported(AFTER_BURST, BURSTS, "a report of {0}, the last value written");
    }

    private Verdict judgeNewestValueReported(Note<Long> when, int needed, String expected) {
        List<Sample> matchingSamples =
                samples.stream().filter(sample -> when.matches(sample.event())).toList();
        for (Sample sample : matchingSamples) {
            if (!sample.isNewestValueReported()) {
                return failure(sample, expected, sample.written())
                        .actual(
                                "after change {0} your last report is {1}",
                                sample.change(), Typos.visible(sample.reported().orElse("")));
            }
        }
        return matchingSamples.size() < needed
                ? incomplete(Message.of("only {0} of {1} changes were made", matchingSamples.size(), needed))
                : pass("the newest value was reported after each of {0} changes", matchingSamples.size());
    }

    Verdict valuesWereRead() {
        int position = 0;
        for (Event.Noted report : reports) {
            int found = written.indexOf(report.value());
            if (found < 0) {
                return trial.expected("only values of the znode")
                        .at(report)
                        .actual("{0} was never written", Typos.visible(report.value()));
            }
            if (found < position) {
                return trial.expected("values in the order in which they were written")
                        .at(report)
                        .actual("{0} was reported after {1}, which is newer", report.value(), written.get(position));
            }
            position = found;
        }
        if (!trial.has(READS) || reports.size() < 2) {
            return incomplete("too few values were reported");
        }
        return reportsMoreThanItReads()
                ? trial.expected("you read each value that you report")
                        .at(READS)
                        .actual("more values were reported than read")
                : pass("{0} values, all of them read", reports.size());
    }

    Verdict doesNotPoll() {
        require(trial.has(REQUESTS) && trial.has(Polling.REQUESTS), "the program's requests were not counted");
        return sendsTooManyRequests()
                ? trial.expected("at most 4 requests for each change, and 10 more")
                        .at(REQUESTS)
                        .actual("your program sent more than that")
                : Polling.isAbsent(trial);
    }

    private boolean sendsTooManyRequests() {
        return trial.find(REQUESTS).orElse(0L) > 4L * written.size() + 10;
    }

    private boolean reportsMoreThanItReads() {
        return reports.size() > trial.find(READS).orElse(Long.MAX_VALUE);
    }

    private Failure failure(Sample sample, String expected, Object... arguments) {
        return trial.expected(expected, arguments).at(sample.event()).withCallEnd();
    }

    private Verdict incomplete(String why) {
        boolean failsElsewhere =
                samples.stream().anyMatch(sample -> !sample.isNewestValueReported() || sample.watches() != 1)
                        || trial.has(Worker.ENDED)
                        || sendsTooManyRequests()
                        || trial.find(Polling.REQUESTS).orElse(0L) > 0
                        || reportsMoreThanItReads();
        return failsElsewhere
                ? skipped("another problem stopped the check before this was tested")
                : unknown("{0}", why);
    }
}
