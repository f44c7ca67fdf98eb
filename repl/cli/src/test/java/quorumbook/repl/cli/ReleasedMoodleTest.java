package quorumbook.repl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.cluster.Folders;

/**
 * Commit ea6f0cda graded these two weeks with their worksheets, and saved two marks in the page. Never regenerate them. In week 1, Ana had
 * a mistake that her second upload repairs, and Ben was late. Cy has handed in nothing.
 */
class ReleasedMoodleTest extends Listening {
    private static final Path RELEASED =
            Path.of(System.getProperty("quorumbook.home"), "repl/cli/src/test/resources/released/ea6f0cda");

    private Path folder;

    @BeforeEach
    void copy(@TempDir Path temp) throws IOException {
        folder = temp.resolve("term");
        Folders.copy(RELEASED, folder);
    }

    @Test
    void itsLastCommandGivesTheSamePointsAndMarksAndJudgesNothing() {
        assertThat(grade(
                        download(2),
                        "--roster",
                        worksheet(2),
                        "--term",
                        path("term.yaml"),
                        "--assignment=week-2",
                        "--trust"))
                .as(said())
                .isZero();

        assertUnchanged("csv/gradebook.csv", "overrides.csv", "page-marks.json", "index.jsonl", "hand-ins.json");
        assertThat(folder.resolve("grades/csv/attempts.csv"))
                .content()
                .contains("One leaf is missing", "20% off")
                .doesNotContain("has changed");
        assertThat(folder.resolve("grades/moodle/worksheet.csv"))
                .content()
                .contains("Ana Ruiz,10.00,", "Ben Okafor,7.00,", "Cy Lund,0.00,");
        assertThat(said()).doesNotContain("differ from the last run", "earlier release has stored");
    }

    @Test
    void afterOneRunWithItsFilesAWeekIsOneShortCommand() throws IOException {
        grade(download(1), worksheet(1), "--term", path("term.yaml"), "--trust");

        assertThat(grade(download(2), worksheet(2), "--trust")).as(said()).isZero();
        String summary = said.toString(StandardCharsets.UTF_8).split("This needs you:", 2)[0];
        assertThat(said()).contains("term.yaml --format csv,moodle", "Import 4, for week-2");
        assertThat(summary.lines().filter(line -> !line.contains(folder.toString()) && !line.endsWith(" ...")))
                .hasSizeLessThanOrEqualTo(15);

        Files.delete(Path.of(download(1)));
        folder = Files.move(folder, folder.resolveSibling("moved"));
        assertThat(grade()).as(said()).isZero();
        assertThat(folder.resolve("grades/moodle/week-1-worksheet.csv"))
                .content()
                .contains("Ana Ruiz,9.50,", "Ben Okafor,8.00,");
        assertUnchanged("csv/gradebook.csv", "index.jsonl");
    }

    @Test
    void withoutItsTermNoFileForTheSiteIsRenewed() {
        assertThat(grade()).isEqualTo(2);

        assertThat(said()).contains("An earlier run had --term");
        assertUnchanged("moodle/worksheet.csv", "last-run.json");
    }

    @Test
    void everyReceiptReplaysToItsVerdicts() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("grades/receipts"))) {
            assertThat(files.filter(file -> file.endsWith("receipt.json")))
                    .hasSize(4)
                    .allSatisfy(receipt -> assertThat(
                                    Quorumbook.run(new String[] {"replay", receipt.toString()}, (choice, course) -> 0))
                            .as(said())
                            .isZero());
        }
    }

    private void assertUnchanged(String... files) {
        for (String file : files) {
            assertThat(folder.resolve("grades").resolve(file))
                    .hasSameBinaryContentAs(RELEASED.resolve("grades").resolve(file));
        }
    }

    private int grade(String... arguments) {
        said.reset();
        Stream<String> always = Stream.of("grade", "--runtime=processes", "--out=" + path("grades"));
        return Quorumbook.run(
                Stream.concat(always, Stream.of(arguments)).toArray(String[]::new), (choice, course) -> 0);
    }

    private String download(int week) {
        return path("ZK-Week %d-%<d.zip".formatted(week));
    }

    private String worksheet(int week) {
        return path("Grades-ZK-Week %d-%<d.csv".formatted(week));
    }

    private String path(String name) {
        return folder.resolve(name).toString();
    }
}
