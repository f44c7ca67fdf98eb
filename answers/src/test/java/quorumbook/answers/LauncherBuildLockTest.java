package quorumbook.answers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no /bin/sh")
@ResourceLock(LaunchedProject.FORKS)
class LauncherBuildLockTest {
    private LaunchedProject project;

    @BeforeEach
    void createACloneThatNeedsABuild(@TempDir Path temp) throws IOException {
        project = LaunchedProject.in(temp);
        project.write("pom.xml", "changed");
    }

    @Test
    void aCloneThatCannotBeWrittenIsRefused() throws Exception {
        // Permissions would not stop root.
        LaunchedProject.program(project.temp().resolve("maven/bin/mkdir"), "#!/bin/sh\nexit 1\n");

        LaunchedProject.Ended ended = project.run(Map.of());

        assertThat(ended.status()).isEqualTo(4);
        assertThat(ended.err()).contains("needs a build", "cannot be written");
    }

    @Test
    void aBuildOnAnotherMachineIsAwaitedAndKeepsItsLock() throws Exception {
        project.write("repl/target/building/pid", "99999999 desk-17\n");

        Process waiting = project.start(project.folder().resolve("quorumbook"), Map.of());
        String said = waiting.errorReader(UTF_8).readLine();
        waiting.destroy();
        waiting.waitFor();

        assertThat(said).contains("process 99999999 on desk-17");
        assertThat(project.folder().resolve("repl/target/building/pid")).exists();
    }
}
