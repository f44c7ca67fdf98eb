package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "has no /bin/sh")
@ResourceLock(LaunchedProject.FORKS)
class LauncherInGitBashTest {
    @Test
    void handsOverToTheLauncherForWindows(@TempDir Path temp) throws Exception {
        LaunchedProject project = LaunchedProject.in(temp);
        LaunchedProject.program(project.folder().resolve("quorumbook.cmd"), "#!/bin/sh\necho \"cmd: $2\"\nexit 3\n");

        LaunchedProject.Ended ended = project.run(Map.of("OS", "Windows_NT"), "check", "two words");

        assertThat(ended.out()).isEqualTo("cmd: two words\n");
        assertThat(ended.status()).isEqualTo(3);
    }
}
