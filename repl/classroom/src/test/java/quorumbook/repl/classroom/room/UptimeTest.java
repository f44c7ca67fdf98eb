package quorumbook.repl.classroom.room;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.repl.classroom.Fixtures;

class UptimeTest {
    private final Fixtures.ManualClock clock = new Fixtures.ManualClock();
    private final Instant start = clock.instant();
    private final List<String> warnings = new ArrayList<>();

    @TempDir
    Path folder;

    private Uptime open() {
        return new Uptime(folder.resolve("uptime.json"), clock, warnings::add);
    }

    private Uptime runForFiveMinutes() throws IOException {
        Uptime uptime = open();
        while (clock.instant().isBefore(start.plusSeconds(300))) {
            clock.advance(Uptime.INTERVAL);
            uptime.record();
        }
        return uptime;
    }

    @Test
    void aClassThatWasKilledKnowsUntilWhenItRan() throws IOException {
        runForFiveMinutes();
        clock.advance(Duration.ofSeconds(30));

        Uptime restarted = open();

        assertThat(restarted.wasOffAt(start.plusSeconds(299))).isFalse();
        assertThat(restarted.wasOffAt(start.plusSeconds(301))).isTrue();
    }

    @Test
    void aClassOnASleepingLaptopIsOff() throws IOException {
        Uptime uptime = runForFiveMinutes();
        clock.advance(Duration.ofHours(8));

        assertThat(uptime.wasOffAt(start.plus(Duration.ofHours(4)))).isTrue();
    }

    @Test
    void withoutARecordTheClassDoesNotClaimToHaveBeenOff() throws IOException {
        Files.writeString(folder.resolve("uptime.json"), "{");

        assertThat(open().wasOffAt(start.minusSeconds(60))).isFalse();
        assertThat(warnings).singleElement().asString().contains("uptime.json cannot be read");
    }
}
