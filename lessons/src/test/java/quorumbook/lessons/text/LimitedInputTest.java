package quorumbook.lessons.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.lessons.Syllabus;

class LimitedInputTest {
    @Test
    void aFileIsReadUpToTheLimitAndRefusedByNameAboveIt(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve(Syllabus.FILE), "a".repeat(DecodedText.MAX_FILE_BYTES));
        assertThat(DecodedText.read(file).text()).hasSize(DecodedText.MAX_FILE_BYTES);

        Files.writeString(file, "a".repeat(DecodedText.MAX_FILE_BYTES + 1));
        assertThatThrownBy(() -> Syllabus.in(folder)).hasMessageContainingAll(file.toString(), "larger than 1 MiB");
    }

    @Test
    void aStreamIsNotReadToItsEnd() {
        ByteArrayInputStream in = new ByteArrayInputStream(new byte[4096]);

        assertThatThrownBy(() -> LimitedInput.read(in, 1024)).hasMessage("it is larger than 1 KiB");
        assertThat(in.available()).isEqualTo(4096 - 1025);
    }
}
