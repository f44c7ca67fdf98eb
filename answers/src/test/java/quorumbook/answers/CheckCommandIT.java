package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.io.AtomicFiles;

@Tag("ci")
class CheckCommandIT {
    @Test
    void workersHaveTheLibrariesOfTheClassPathOption(@TempDir Path folder) throws Exception {
        Path library = AtomicFiles.write(folder.resolve("lib/acme/Text.java"), """
                package acme;
                public class Text {
                    public static final java.nio.charset.Charset UTF_8 = java.nio.charset.StandardCharsets.UTF_8;
                }
                """);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", library.toString()))
                .isZero();
        Files.delete(library);
        String answer = Files.readString(Answers.FOLDER.resolve("zookeeper/java-client/answer.jsh"));
        AtomicFiles.write(folder.resolve("my.jsh"), answer.replace("StandardCharsets", "acme.Text"));

        assertThat(CommandProcess.run(folder, 0, "check", "java-client", "my.jsh", "--class-path", "lib"))
                .contains("uses lib from --class-path");
    }
}
