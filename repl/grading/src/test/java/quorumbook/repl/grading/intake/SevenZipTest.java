package quorumbook.repl.grading.intake;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.compress.archivers.sevenz.SevenZArchiveEntry;
import org.apache.commons.compress.archivers.sevenz.SevenZMethod;
import org.apache.commons.compress.archivers.sevenz.SevenZOutputFile;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SevenZipTest {
    private static final List<String> TREE = List.of("zookeeper/tree");

    @TempDir
    Path temp;

    @Test
    void anAnswerIsFound() throws IOException {
        assertThat(handed("zk ls /\n".getBytes(UTF_8), SevenZMethod.LZMA2, null))
                .isEqualTo(SubmittedAnswer.Text.of("zk ls /\n"));
    }

    @Test
    void aLockedArchiveIsRefused() throws IOException {
        assertThat(handed(new byte[1], SevenZMethod.COPY, "secret".toCharArray())
                        .why())
                .contains("password");
    }

    @Test
    void anArchiveThatUnpacksBeyondTheLimitIsRefused() throws IOException {
        assertThat(handed(new byte[Zip.MAX_BYTES + 1], SevenZMethod.DEFLATE, null)
                        .why())
                .contains("more than 32 MiB");
    }

    private SubmittedAnswer handed(byte[] content, SevenZMethod method, char @Nullable [] password) throws IOException {
        Path file = temp.resolve("ana.7z");
        try (SevenZOutputFile archive = new SevenZOutputFile(file.toFile(), password)) {
            archive.setContentCompression(method);
            SevenZArchiveEntry entry = new SevenZArchiveEntry();
            entry.setName("实验1\\tree.jsh");
            archive.putArchiveEntry(entry);
            archive.write(content);
            archive.closeArchiveEntry();
        }
        return Intakes.of(List.of(file), TREE, TREE, KnownLearners.NONE)
                .learners()
                .get(0)
                .exercises()
                .get(TREE.get(0));
    }
}
