package quorumbook.repl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.repl.grading.queue.coordinator.WorkerTable;
import quorumbook.repl.grading.run.GradingProgress;

class QueueProgressTest {
    private static final GradingProgress COURSE =
            new GradingProgress(12_600, 600, 3000, List.of(), Duration.ofMinutes(30));

    @Test
    void itShowsEachWorkerTheRateAndTheTimeLeft() {
        List<WorkerTable.Row> workers = List.of(
                new WorkerTable.Row("pc-1", true, 1200, 0, List.of("ana lock", "ben lock")),
                new WorkerTable.Row("pc-2", false, 800, 0, List.of()),
                new WorkerTable.Row("pc-30", true, 1000, 0, List.of()));

        assertThat(QueueProgress.lines(COURSE, workers))
                .containsExactly(
                        "  pc-1   1200 judged  ana lock, ben lock",
                        "  pc-30  1000 judged",
                        "[###---------] 3600 of 12600, 100 a minute, 90 min left  2 workers");
    }

    @ParameterizedTest
    @ValueSource(ints = {16, 17, 48, 200})
    void aRoomOfWorkersFitsAnOrdinaryTerminal(int count) {
        List<String> lines = QueueProgress.lines(
                COURSE,
                IntStream.range(0, count)
                        .mapToObj(number -> new WorkerTable.Row("lab-pc-" + number + "-41234", true, 100, 0, List.of()))
                        .toList());

        assertThat(lines).hasSizeLessThan(20).allMatch(line -> line.length() < 80);
        assertThat(String.join("\n", lines)).contains("lab-pc-" + (Math.min(count, 48) - 1) + "-", count + " workers");
    }
}
