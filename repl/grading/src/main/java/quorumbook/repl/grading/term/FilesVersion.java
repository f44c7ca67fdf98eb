package quorumbook.repl.grading.term;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

/** The checksums of some files, to detect a change of their content. A timestamp would miss two changes in quick succession. */
public record FilesVersion(Map<Path, Long> checksums) {
    public static FilesVersion of(List<Path> files) throws IOException {
        Map<Path, Long> checksums = new HashMap<>();
        for (Path file : files.stream().filter(Files::isRegularFile).toList()) {
            try (CheckedInputStream content = new CheckedInputStream(Files.newInputStream(file), new CRC32())) {
                content.transferTo(OutputStream.nullOutputStream());
                checksums.put(file, content.getChecksum().getValue());
            }
        }
        return new FilesVersion(checksums);
    }
}
