package quorumbook.repl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.cluster.Folders;

/**
 * These marks were saved in the browser with commit 94eb7d68. Never regenerate them. Ana's points were confirmed, Ben handed in again
 * after his mark, and Cy has only a comment.
 */
class ReleasedMarksTest extends Listening {
    private static final Path RELEASED =
            Path.of(System.getProperty("quorumbook.home"), "repl/cli/src/test/resources/released/94eb7d68");

    @TempDir
    Path temp;

    private Path grades;

    @BeforeEach
    void copy() throws IOException {
        grades = temp.resolve("grades");
        Folders.copy(RELEASED.resolve("grades"), grades);
    }

    @Test
    void thePointsAndTheCommentsAreKeptAndChangedWorkIsAQuestion() {
        assertThat(grade()).as(said()).isEqualTo(2);
        assertThat(said()).contains("The submission has changed", "mark/tree/ben");

        assertThat(grade("--answer=mark/tree/ben=keep")).as(said()).isZero();

        assertThat(grades.resolve("csv/gradebook.csv")).hasSameTextualContentAs(RELEASED.resolve("gradebook.csv"));
        assertThat(grades.resolve("csv/attempts.csv"))
                .content()
                .contains("Comment: Perfect work!", "Comment: - one leaf is missing");
        for (String file : new String[] {"overrides.csv", "index.jsonl"}) {
            assertThat(grades.resolve(file))
                    .hasSameBinaryContentAs(RELEASED.resolve("grades").resolve(file));
        }
    }

    @Test
    void theMarksRememberTheirMaximumFromTheNextRunOn() throws IOException {
        grade();

        String rubric = "--rubric=" + Files.writeString(temp.resolve("rubric.yaml"), "points: 20");
        grade(rubric);
        assertThat(said()).contains("The maximum of zookeeper/tree has changed from 10 to 20.");
        grade(rubric, "--answer=maximum=10");

        assertThat(grades.resolve("csv/attempts.csv"))
                .content()
                .containsPattern("ana,.*,20.00,20.00,")
                .containsPattern("cy,.*,18.00,20.00,");
    }

    private int grade(String... options) {
        Stream<String> always = Stream.of(
                "grade",
                RELEASED.resolve("class").toString(),
                "--out=" + grades,
                "--exercise=tree",
                "--format=csv",
                "--trust",
                "--runtime=processes");
        return Quorumbook.run(Stream.concat(always, Stream.of(options)).toArray(String[]::new), (choice, course) -> 0);
    }
}
