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
import quorumbook.labs.catalogue.Catalogue;

/** Grades a whole course for which ana has handed in nothing and ben a damaged zip, so no server is started. */
class MissingWorkTest extends Listening {
    private static final int EXERCISES = Catalogue.labs().size();

    @TempDir
    private Path folder;

    @BeforeEach
    void handIn() throws IOException {
        Files.createDirectories(folder.resolve("ana/zookeeper"));
        Files.writeString(folder.resolve("ben.zip"), "no archive");
    }

    @Test
    void everyExerciseHasItsResultAndNoneIsStored() throws IOException {
        assertThat(grade("ana", "ben.zip")).as(said()).isEqualTo(2);

        assertThat(attempts("ana"))
                .hasSize(EXERCISES)
                .allMatch(row -> row.contains(",skipped,0.00,10.00,0.00,") && row.contains("nothing was handed in"));
        assertThat(attempts("ben")).hasSize(EXERCISES).allMatch(row -> row.contains(",unknown,,10.00,10.00,"));
        assertThat(folder.resolve("grades/receipts")).isEmptyDirectory();
    }

    @Test
    void aLearnerWhoIsNotInALaterRunKeepsTheirRowsUntilTheirImportIsWithdrawn() throws IOException {
        grade("ana", "ben.zip");

        List<String> ben = attempts("ben");

        grade("ana");
        assertThat(attempts("ana")).hasSize(EXERCISES);
        assertThat(attempts("ben")).isEqualTo(ben);

        assertThat(grade("--withdraw=1")).as(said()).isZero();
        assertThat(attempts("ben")).isEmpty();
    }

    @Test
    void pointsAreNoLongerOpenOnceTheDamagedZipIsWithdrawn() throws IOException {
        grade("ben.zip");
        Files.createDirectories(folder.resolve("ben/zookeeper"));

        assertThat(grade("ben")).as(said()).isZero();
        assertThat(attempts("ben")).hasSize(EXERCISES).allMatch(row -> row.contains(",skipped,0.00,10.00,0.00,"));
    }

    @Test
    void aDamagedListOfImportsIsRefusedAndLeftAsItIs() throws IOException {
        grade("ana");
        Path list = folder.resolve("grades/imports.json");

        for (String damaged : List.of("", "null", "{}", Files.readString(list).substring(0, 100))) {
            Files.writeString(list, damaged);
            assertThat(grade("ana")).as(said()).isEqualTo(3);
            assertThat(said()).contains("imports.json. Restore it from a backup");
            assertThat(list).hasContent(damaged);
        }
    }

    private List<String> attempts(String learner) throws IOException {
        return Files.readAllLines(folder.resolve("grades/csv/attempts.csv")).stream()
                .filter(row -> row.startsWith(learner + ","))
                .toList();
    }

    private int grade(String... submissions) {
        said.reset();
        Stream<String> options = Stream.of(
                "grade",
                "--one",
                "--out=" + folder.resolve("grades"),
                "--format=csv",
                "--trust",
                "--runtime=processes");
        Stream<String> paths = Stream.of(submissions)
                .map(each -> each.startsWith("--") ? each : folder.resolve(each).toString());
        return Quorumbook.run(Stream.concat(options, paths).toArray(String[]::new), (choice, course) -> 0);
    }
}
