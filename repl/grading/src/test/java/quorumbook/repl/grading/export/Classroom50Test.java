package quorumbook.repl.grading.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.repl.grading.format.Case;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The exported autograder, run as Classroom 50's runner runs it. */
@EnabledOnOs(
        value = OS.LINUX,
        disabledReason = "the exported scripts are for the graders' Linux images, and use GNU tools")
class Classroom50Test {
    @TempDir
    private Path root = Path.of("");

    private Pretended grader = new Pretended(Path.of(""));

    @BeforeEach
    void layOut() throws Exception {
        PlatformKit.CLASSROOM50.write(root.resolve("bundle"), AutograderConfig.EXAMPLES);
        grader = Pretended.in(root, root.resolve("copy"));
        assumeTrue(grader.run(Map.of(), "sh", "-c", "command -v python3").endsWith("exit 0"), "needs python3");
        assertThat(
                        grader.run(
                                Map.of(),
                                "sh",
                                "-c",
                                "cd '" + root.resolve("copy")
                                        + "' && git init -q && git add . && git -c user.name=ada -c user.email=ada@localhost commit -qm grader"))
                .endsWith("exit 0");
        configure("repository=\"" + root.resolve("copy").toUri() + "\"");
        Files.writeString(Files.createDirectory(root.resolve("checkout")).resolve("result.json"), "{\"score\": 1000}");
    }

    @Test
    void theResultHasWholeScoresAndNamesTheSubmission() throws Exception {
        grader.handOut("classroom50", Case.FAIL);

        assertThat(autograde()).endsWith("exit 0");

        JsonNode result = new JsonMapper().readTree(root.resolve("checkout/result.json"));
        assertThat(result.propertyNames())
                .containsExactlyInAnyOrder(
                        "schema",
                        "classroom",
                        "assignment",
                        "submission",
                        "commit",
                        "release",
                        "review",
                        "datetime",
                        "score",
                        "max-score",
                        "tests");
        assertThat(result.get("score").toString()).isEqualTo("333");
        assertThat(result.get("max-score").toString()).isEqualTo("1000");
        assertThat(result.get("datetime").asString()).matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\dZ");
    }

    @Test
    void openPointsAreAnErrorAndLeaveNoResult() throws Exception {
        grader.handOut("classroom50", Case.OURS);

        assertThat(autograde())
                .contains("the servers did not start", "some points are open")
                .endsWith("exit 1");
        assertThat(root.resolve("checkout/result.json")).doesNotExist();
    }

    @Test
    void aGraderThatTakesTooLongIsEnded() throws Exception {
        configure("exercises=\"zookeeper/slow\"\ndeadline=2");

        assertThat(autograde()).contains("more than 2 seconds").endsWith("exit 1");
    }

    @Test
    void aPackageIsUsedInsteadOfTheRepositoryIfItMatchesItsChecksum() throws Exception {
        grader.handOut("classroom50", Case.FAIL);
        String pack = "cd '%s' && tar -czf q.tar.gz copy && sha256sum q.tar.gz >q.tar.gz.sha256 && rm -rf copy";
        assertThat(grader.run(Map.of(), "sh", "-c", pack.formatted(root))).endsWith("exit 0");
        configure("package=\"" + root.resolve("q.tar.gz").toUri() + "\"");

        assertThat(autograde()).endsWith("exit 0");
        assertThat(root.resolve("checkout/result.json")).content().contains("333");

        Files.writeString(root.resolve("q.tar.gz"), "cut short");
        assertThat(autograde()).contains("does not match its checksum").endsWith("exit 1");
        assertThat(root.resolve("checkout/result.json")).doesNotExist();
    }

    private void configure(String lines) throws IOException {
        Path file = root.resolve("bundle/course_conf.py");
        Files.writeString(file, Files.readString(file) + lines + "\n");
    }

    private String autograde() throws IOException, InterruptedException {
        Map<String, String> environment = Map.of(
                "RUNNER_TEMP",
                root.toString(),
                "CLASSROOM",
                "systems",
                "ASSIGNMENT",
                "week-1",
                "SUBMISSION_TAG",
                "submit/1",
                "COMMIT_URL",
                "commit",
                "RELEASE_URL",
                "release");
        return grader.run(
                environment, "sh", "-c", "cd '" + root.resolve("checkout") + "' && python3 ../bundle/autograder.py");
    }
}
