package quorumbook.repl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class TermRubricTest extends ReleasedTerm {
    private static final String[] RELEASE = {"--assignment", "week-1", "--release"};

    @Test
    void aForgottenRubricIsNamedAndReleasesNothing() throws IOException {
        Path rubric = Files.writeString(folder.resolve("points.yaml"), "points: 20\n");
        assertThat(grade("--rubric=" + rubric, "--assignment", "week-1", "--release"))
                .as(said())
                .isZero();
        assertThat(said()).contains("Learners whose points change now: 2.");
        Path feedback = folder.resolve("classroom/private/feedback/week-1.json");
        String released = Files.readString(feedback);

        assertThat(grade(RELEASE)).isEqualTo(3);
        assertThat(grade()).as("a mark was given for 20 points").isEqualTo(2);
        assertThat(folder.resolve("grades/remarks.txt")).content().contains("An earlier run used " + rubric);

        Files.delete(folder.resolve("grades/last-run.json"));
        assertThat(grade(RELEASE)).isEqualTo(3);
        assertThat(feedback).hasContent(released);

        grade("--assignment=week-1", "--release", "--accept-changes");
        assertThat(said()).contains("Accepted: An earlier run used", "Released week-1");
    }

    @Test
    void theTermNamesItsRubricFromItsOwnFolder() throws IOException {
        Path term = folder.resolve("term.yaml");
        Files.writeString(term, "rubric: points.yaml\n" + Files.readString(term));
        assertThat(grade()).isEqualTo(3);
        assertThat(said()).contains("term.yaml:1: there is no file 'points.yaml'");

        Files.writeString(folder.resolve("points.yaml"), "points: 21\n");
        assertThat(grade(RELEASE)).as(said()).isZero();
        assertThat(folder.resolve("grades/index.html")).content().contains("of 42");
    }
}
