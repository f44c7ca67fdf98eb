package quorumbook.repl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * These commits wrote the grades folders: the first with a receipt for each piece of missing work, the second with {@code unjudged.json}.
 * Never regenerate them: users have such files. Ana has passed the first of two exercises, ben's zip is damaged, and cy has handed in nothing.
 */
@ParameterizedClass
@ValueSource(strings = {"ee59c045", "510487aa"})
class ReleasedMissingWorkTest extends Listening {
    private final Path released;

    @TempDir
    private Path folder;

    ReleasedMissingWorkTest(String commit) {
        released = Path.of(System.getProperty("quorumbook.home"), "repl/cli/src/test/resources/released", commit);
    }

    @BeforeEach
    void copy() throws IOException {
        try (Stream<Path> files = Files.walk(released)) {
            for (Path file : files.skip(1).toList()) {
                Files.copy(file, folder.resolve(released.relativize(file)));
            }
        }
        Files.createDirectories(folder.resolve("class/cy/shop"));
    }

    @Test
    void gradingAgainStoresNothingAndGivesTheSameTables() throws IOException {
        assertThat(grade()).as(said()).isEqualTo(2);

        assertSameRows("csv/attempts.csv");
        assertSameRows("verdicts.csv");
        assertThat(folder.resolve("grades/index.jsonl")).hasSameBinaryContentAs(released.resolve("grades/index.jsonl"));
    }

    @Test
    void learnersWhoAreNotInThisRunKeepTheirStoredRows() throws IOException {
        Files.delete(folder.resolve("class/ben.zip"));

        grade();

        assertSameRows("csv/attempts.csv");
    }

    @Test
    void aWithdrawnZipAndANewLearnerGetTheirZeros() throws IOException {
        Files.delete(folder.resolve("class/ben.zip"));
        Files.createDirectories(folder.resolve("class/ben/shop"));
        Files.createDirectories(folder.resolve("class/dee/shop"));

        assertThat(grade()).as(said()).isZero();

        assertThat(Files.readAllLines(folder.resolve("grades/csv/gradebook.csv")))
                .containsExactly(
                        "learner,shop/sign-write,total,max,open,for a person to see,assigned total,assigned max",
                        "ana,10.00,10.00,10.00,0.00,,10.00,10.00",
                        "ben,0.00,0.00,10.00,0.00,,0.00,10.00",
                        "cy,0.00,0.00,10.00,0.00,,0.00,10.00",
                        "dee,0.00,0.00,10.00,0.00,,0.00,10.00");
    }

    /** Nobody has handed in the second exercise, so today's gradebook leaves it out. */
    private void assertSameRows(String file) throws IOException {
        Predicate<String> isShown = row -> !row.contains("sign-retry");
        assertThat(Files.readAllLines(folder.resolve("grades").resolve(file)))
                .filteredOn(isShown)
                .isEqualTo(Files.readAllLines(released.resolve("grades").resolve(file)).stream()
                        .filter(isShown)
                        .toList());
    }

    private int grade() {
        String[] arguments = {
            "grade",
            folder.resolve("class").toString(),
            "--course=" + folder.resolve("course"),
            "--out=" + folder.resolve("grades"),
            "--format=csv",
            "--trust",
            "--runtime=processes"
        };
        return Quorumbook.run(arguments, (choice, course) -> 0);
    }
}
