package quorumbook.repl.classroom.room;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import quorumbook.labs.text.Texts;
import quorumbook.repl.classroom.protocol.Json;

/**
 * The periods in which the class was running. The current period is extended at short intervals, because a process that is killed, or whose
 * laptop goes to sleep, cannot record its end.
 */
public final class Uptime {
    public static final Duration INTERVAL = Duration.ofSeconds(15);

    /** After a longer silence, the machine must have been asleep. */
    private static final Duration LONGEST_GAP = INTERVAL.multipliedBy(4);

    private final Path file;
    private final InstantSource clock;
    private final List<Period> periods = new ArrayList<>();
    private Period current;

    record Period(Instant from, Instant to) {
        boolean contains(Instant time) {
            return !time.isBefore(from) && !time.isAfter(to);
        }
    }

    record Content(List<Period> periods) {}

    Uptime(Path file, InstantSource clock, Consumer<String> warnings) {
        this.file = file;
        this.clock = clock;
        Instant now = clock.instant();
        this.current = new Period(now, now);
        try {
            if (Files.exists(file)) {
                periods.addAll(Json.readFile(file, Content.class).periods());
            }
        } catch (IOException e) {
            warnings.accept(Texts.of("{0}. The class no longer knows when it ran before now.", e.getMessage()));
        }
    }

    /** Records that the class is running now. */
    public synchronized void record() throws IOException {
        Json.writeFile(file, new Content(untilNow()));
    }

    /** Whether the class is known to have been off. Nothing is known about the time before the first record. */
    synchronized boolean wasOffAt(Instant time) {
        List<Period> all = untilNow();
        return all.stream().anyMatch(each -> each.from().isBefore(time))
                && all.stream().noneMatch(each -> each.contains(time));
    }

    private List<Period> untilNow() {
        Instant now = clock.instant();
        if (new Period(current.to(), current.to().plus(LONGEST_GAP)).contains(now)) {
            current = new Period(current.from(), now);
        } else {
            periods.add(current);
            current = new Period(now, now);
        }
        List<Period> all = new ArrayList<>(periods);
        all.add(current);
        return all;
    }
}
