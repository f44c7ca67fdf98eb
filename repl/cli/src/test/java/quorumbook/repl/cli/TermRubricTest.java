package quorumbook.repl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class TermRubricTest extends ReleasedTerm {
    private static final String[] RELEASE = {"--assignment", "week-1", "--release"};

    @Test
    void theRubricIsRememberedUntilItsFileIsGoneAndThatIsAccepted() throws IOException {
        Path rubric = Files.writeString(folder.resolve("points.yaml"), "points: 20\n");
        assertThat(grade("--rubric=" + rubric, "--assignment", "week-1", "--release"))
                .as(said())
                .isZero();
        assertThat(said()).contains("Learners whose points change now: 2.");
        Path feedback = folder.resolve("classroom/private/feedback/week-1.json");
        String released = Files.readString(feedback);

        assertThat(grade(RELEASE)).as(said()).isZero();
        assertThat(said()).contains("--rubric " + rubric).doesNotContain("points change now");
        grade("--accept-changes");
        assertThat(said()).contains("--rubric " + rubric);

        Files.delete(rubric);
        assertThat(grade(RELEASE)).isEqualTo(3);
        assertThat(said()).contains("that file is gone");
        assertThat(feedback).hasContent(released);

        grade("--assignment=week-1", "--release", "--accept-changes");
        assertThat(said()).contains("Accepted: An earlier run used", "Released week-1");
    }

    @Test
    void acceptingChangesDropsNoOptionWhoseFileIsThere() throws IOException {
        grade("--rubric=" + Files.writeString(folder.resolve("points.yaml"), "points: 20\n"));

        gradeWithoutTerm("--accept-changes");

        assertThat(said()).contains("points.yaml", "term.yaml").doesNotContain("Accepted");
    }

    @Test
    void theRubricOfReleasedGradesIsMissedInAFolderThatDoesNotKnowIt() throws IOException {
        grade(
                "--rubric=" + Files.writeString(folder.resolve("points.yaml"), "points: 20\n"),
                "--assignment",
                "week-1",
                "--release");
        Files.delete(folder.resolve("grades/last-run.json"));
        Files.delete(folder.resolve("grades/options.json"));

        assertThat(grade(RELEASE)).isEqualTo(3);
        assertThat(said()).contains("An earlier run used a maximum of 20 points");
    }

    @Test
    void aFolderWithFilesForGitHubClassroomOpensAndAskingForThemNamesTheSuccessor() throws IOException {
        Path exported = Files.createDirectories(folder.resolve("grades/github-classroom/Ana"));
        Files.writeString(exported.resolve("result.json"), "{}");
        Files.writeString(exported.resolveSibling(".written"), "Ana/result.json\n");

        assertThat(grade(RELEASE)).as(said()).isZero();
        assertThat(exported.resolve("result.json")).hasContent("{}");

        assertThat(grade("--format", "github-classroom")).isEqualTo(3);
        assertThat(said()).contains("Use classroom50");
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
