package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.cluster.Folders;
import quorumbook.labs.io.AtomicFiles;

/** In the released folder, ana has a slip and 0 points in {@code sync}. Ben misses the idea, and has 3.33. */
class RejudgeIT {
    private static final Path RELEASED = Answers.HOME.resolve("repl/cli/src/test/resources/released/bc2cf47a");

    @TempDir
    private Path folder;

    @Test
    void earlierPointsStayUntilTheTeacherAsksToJudgeThemAgain() throws Exception {
        Folders.copy(RELEASED.resolve("grades"), folder.resolve("grades"));
        Folders.copy(RELEASED.resolve("class"), folder.resolve("class"));
        String slip =
                Answers.withIds(List.of("zookeeper/sync/trims-the-text")).get(0).text();
        AtomicFiles.write(folder.resolve("class/cem/zookeeper/sync.jsh"), slip);

        assertThat(grade()).contains("--rejudge");
        assertThat(pointsInSync()).containsExactly("0.00", "3.33", "8.00");

        assertThat(grade("--rejudge")).doesNotContain("--rejudge");
        assertThat(pointsInSync()).containsExactly("8.00", "3.50", "8.00");

        grade();
        assertThat(pointsInSync()).containsExactly("8.00", "3.50", "8.00");
        try (Stream<Path> files = Files.walk(folder.resolve("grades/receipts/cem"))) {
            Path receipt = files.filter(file -> file.endsWith("receipt.json"))
                    .findFirst()
                    .orElseThrow();
            assertThat(CommandProcess.run(
                            folder, 0, "replay", receipt.getParent().toString()))
                    .contains("The same verdicts.");
        }
    }

    private String grade(String... options) throws Exception {
        Stream<String> usual =
                Stream.of("grade", "class", "--trust", "--exercise=sync", "--format=csv", "--answer=verdict=stands");
        return CommandProcess.run(
                folder, 0, Stream.concat(usual, Stream.of(options)).toArray(String[]::new));
    }

    private List<String> pointsInSync() throws Exception {
        List<List<String>> rows = Files.readAllLines(folder.resolve("grades/csv/gradebook.csv")).stream()
                .map(row -> List.of(row.split(",", -1)))
                .toList();
        int column = rows.get(0).indexOf("zookeeper/sync");
        return rows.stream().skip(1).map(row -> row.get(column)).toList();
    }
}
