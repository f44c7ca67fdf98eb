package quorumbook.repl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.cluster.Folders;
import quorumbook.repl.classroom.LocalClass;

/**
 * Commit 23eb7738 wrote this class and its grades. Never regenerate them: users have such files. Ana has solved all three exercises.
 * Ben has partial points for two, and has shared a program with its failing case.
 */
class ReleasedClassTest extends Listening {
    private static final Path RELEASED =
            Path.of(System.getProperty("quorumbook.home"), "repl/cli/src/test/resources/released/23eb7738");

    @TempDir
    private Path temp;

    private Path folder;

    @BeforeEach
    void copy() throws IOException {
        folder = temp.resolve("class");
        Folders.copy(RELEASED, folder);
    }

    @Test
    void storedSharesAndTheRubricOfTheTermGiveTheSamePoints() throws IOException {
        Path gradebook = folder.resolve("grades/csv/gradebook.csv");
        Files.delete(gradebook);
        // Ben's 0 for missing work is right only after the due time, so move that into the past.
        for (Path file :
                List.of(folder.resolve("term.yaml"), folder.resolve("classroom/private/feedback/week-1.json"))) {
            Files.writeString(file, Files.readString(file).replace("2027-03-08", "2027-01-04"));
        }

        grade(0, "--term=" + folder.resolve("term.yaml"));

        assertThat(Files.readAllLines(gradebook))
                .anyMatch(row -> row.startsWith("Ana,10.00,10.00,5.00,25.00,"))
                .anyMatch(row -> row.startsWith("Ben,0.00,8.00,4.50,12.50,"));
        assertThat(folder.resolve("grades/index.jsonl"))
                .as("nothing is judged again")
                .hasSameBinaryContentAs(RELEASED.resolve("grades/index.jsonl"));
        assertThat(said()).doesNotContain("still see earlier grades");
    }

    @Test
    void aRunWithoutTheRubricNamesTheOneThatWasUsed() throws IOException {
        String used = Files.readString(RELEASED.resolve("grades/rubric-used.txt"));

        grade(2, "--exercise=zookeeper/tree");

        assertThat(folder.resolve("grades/remarks.txt")).content().contains("An earlier run used " + used.strip());
    }

    @Test
    void everyReceiptReplaysToItsVerdicts() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("grades"))) {
            assertThat(files.filter(file -> file.endsWith("receipt.json")).map(Path::getParent))
                    .hasSize(5)
                    .allSatisfy(receipt -> run(0, List.of("replay", receipt.toString())));
        }
    }

    @Test
    void theTeacherStillReadsTheSharedProgramAndItsFailingCase() throws Exception {
        try (LocalClass classroom = new LocalClass(folder.resolve("classroom"))) {
            assertThat(classroom.html()).contains("Ana", "Ben", "Why does it throw?");
            assertThat(LocalClass.request("GET", classroom.page().resolve("shared-2"), "")
                            .body())
                    .contains("readLatest threw an exception", "zk.sync(path)", "data-lines=");
        }
    }

    private void grade(int exitCode, String option) {
        run(
                exitCode,
                List.of(
                        "grade",
                        folder.resolve("classroom/submissions").toString(),
                        "--out=" + folder.resolve("grades"),
                        "--format=csv",
                        "--trust",
                        "--runtime=processes",
                        option));
    }

    private void run(int exitCode, List<String> arguments) {
        assertThat(Quorumbook.run(arguments.toArray(String[]::new), (choice, course) -> 0))
                .as(said())
                .isEqualTo(exitCode);
    }
}
