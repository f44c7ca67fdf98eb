package quorumbook.repl.cli.terminal.editor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EditedFileTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"GBK,false", "UTF-8,false", "UTF-8,true", "UTF-16LE,true", "UTF-16BE,true"})
    void aSaveKeepsTheEncodingAndTheLineEnds(Charset encoding, boolean marked) throws IOException {
        String text = (marked ? "\uFEFF" : "") + "// 读取节点的数据，然后返回它的版本\r\n";
        Path path = Files.writeString(folder.resolve("a.jsh"), text, encoding);
        EditedFile file = new EditedFile(path);

        assertThat(file.save(file.savedText() + "int a;\n")).isEmpty();
        assertThat(path).hasBinaryContent((text + "int a;\r\n").getBytes(encoding));
    }

    @Test
    void textThatTheEncodingLacksIsSavedAsUtf8BesideABackup() throws IOException {
        byte[] old = "// Die Größe der Einträge\n".getBytes(StandardCharsets.ISO_8859_1);
        Path path = Files.write(folder.resolve("a.jsh"), old);
        EditedFile file = new EditedFile(path);

        assertThat(file.save(file.savedText() + "// 大小\n").orElseThrow()).hasBinaryContent(old);
        assertThat(Files.readString(path)).isEqualTo("// Die Größe der Einträge\n// 大小\n");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no POSIX permissions")
    void aSaveKeepsALinkAndThePermissions() throws IOException {
        Path target = Files.createFile(folder.resolve("a.jsh"));
        Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rwxr-----"));

        new EditedFile(Files.createSymbolicLink(folder.resolve("link.jsh"), target)).save("new\n");

        assertThat(target).hasContent("new");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(target)))
                .isEqualTo("rwxr-----");
    }

    @Test
    void unsavedTextDoesNotHideALaterSave() throws IOException {
        Path path = Files.createFile(folder.resolve("a.jsh"));
        new EditedFile(path).writeRecoveryFile("unsaved");
        Files.setLastModifiedTime(folder.resolve("a.jsh.unsaved"), FileTime.fromMillis(0));
        EditedFile later = new EditedFile(Files.writeString(path, "later"));

        assertThat(later.backUpOutdatedRecovery().orElseThrow()).hasContent("unsaved");
        assertThat(later.recoveredText()).isEmpty();
    }

    @Test
    void unsavedTextDoesNotHideWhatWasSavedWhileItWasTyped() throws IOException {
        Path path = Files.createFile(folder.resolve("a.jsh"));
        Files.setLastModifiedTime(path, FileTime.fromMillis(0));
        EditedFile first = new EditedFile(path);
        Files.writeString(path, "theirs");
        first.writeRecoveryFile("mine");

        assertThat(new EditedFile(path).backUpOutdatedRecovery().orElseThrow()).hasContent("mine");
    }
}
