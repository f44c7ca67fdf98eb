package quorumbook.repl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Timeout(120) // A class that starts by mistake never ends.
@Isolated("A process that another test is starting can hold a closed port for a moment.")
class ClassroomCliTest extends Listening {
    @TempDir
    Path folder;

    private int run(String... options) {
        return Quorumbook.run(
                Stream.concat(Stream.of("classroom", "--dir", folder.toString()), Stream.of(options))
                        .toArray(String[]::new),
                (choice, start) -> 1);
    }

    @Test
    void wrongOptionsAreRefusedBeforeAnythingIsWritten() {
        assertThat(run("--port", "70000")).isEqualTo(Quorumbook.USAGE);
        assertThat(run("--listen", "127.0.0.1:7420")).isEqualTo(Quorumbook.USAGE);
        assertThat(run("--advertise", "host:80")).isEqualTo(Quorumbook.USAGE);

        assertThat(said()).contains("from 0 to 65535", "The port goes in --port", "without a port");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aFolderWithOtherFilesIsLeftAlone() throws IOException {
        Files.createDirectory(folder.resolve("submissions"));

        assertThat(run()).isEqualTo(Quorumbook.USAGE);

        assertThat(said()).contains("is not a class's folder");
        assertThat(folder.resolve("private")).doesNotExist();
    }

    @Test
    void aPortInUseIsNamed() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            assertThat(run("--port", Integer.toString(taken.getLocalPort())))
                    .isEqualTo(Quorumbook.INFRASTRUCTURE_FAILURE);

            assertThat(said()).contains("cannot listen on 127.0.0.1, port " + taken.getLocalPort());
        }
    }
}
