package quorumbook.repl.grading.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The script for a CI, as it is exported. */
@EnabledOnOs(
        value = OS.LINUX,
        disabledReason = "the exported scripts are for the graders' Linux images, and use GNU tools")
class CiScriptTest {
    @TempDir
    private Path root = Path.of("");

    private Pretended grader = new Pretended(Path.of(""));

    @BeforeEach
    void layOut() throws IOException {
        PlatformKit.CI.write(root.resolve("course"), AutograderConfig.EXAMPLES);
        grader = Pretended.in(root, root.resolve("quorumbook"));
    }

    @Test
    void theScriptOfACiPassesOptionsOnAndKeepsTheExitCode() throws Exception {
        assertThat(ci("--exercise", "zookeeper/odd"))
                .contains("could not be judged")
                .endsWith("exit 2");
        assertThat(grader.calls().get(0)).endsWith("--format junit,csv,json --exercise zookeeper/odd");
        assertThat(ci("--exercise", "zookeeper/broken")).isEqualTo("exit 4");
    }

    private String ci(String... options) throws IOException, InterruptedException {
        String[] command = Stream.concat(
                        Stream.of(
                                "sh",
                                root.resolve("course")
                                        .resolve("quorumbook-ci.sh")
                                        .toString(),
                                root.resolve("submission").toString(),
                                root.resolve("quorumbook").toString(),
                                root.resolve("grades").toString()),
                        Stream.of(options))
                .toArray(String[]::new);
        return grader.run(Map.of(), command);
    }
}
