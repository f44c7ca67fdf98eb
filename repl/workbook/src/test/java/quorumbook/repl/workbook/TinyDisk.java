package quorumbook.repl.workbook;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Assumptions;
import quorumbook.labs.cluster.Folders;

/**
 * A disk of its own that can be filled: a mount in memory, which only root can make. For another user, {@code QUORUMBOOK_TEST_DISK}
 * can name such a mount.
 */
final class TinyDisk implements AutoCloseable {
    private static final int BLOCK = 4096;

    private final Path folder;
    private final Path filler;
    private final boolean isOwnMount;

    private TinyDisk(Path folder, boolean isOwnMount) {
        this.folder = folder;
        this.isOwnMount = isOwnMount;
        this.filler = folder.resolve("filler");
    }

    /** Skips the test, with a sentence, where nothing may be mounted. */
    static TinyDisk required(Path folder, String size) throws IOException, InterruptedException {
        String given = System.getenv("QUORUMBOOK_TEST_DISK");
        if (given != null) {
            return new TinyDisk(Files.createTempDirectory(Path.of(given), "test"), false);
        }
        String complaint = run("mount", "-t", "tmpfs", "-o", "size=" + size, "quorumbook-test", folder.toString());
        Assumptions.assumeTrue(
                complaint.isEmpty(),
                "SKIPPED: a disk that can be filled is a mount, and here none can be made: " + complaint);
        return new TinyDisk(folder, true);
    }

    Path folder() {
        return folder;
    }

    /** Leaves nothing but what is free in files' last blocks. */
    void fill() throws IOException {
        byte[] block = new byte[BLOCK];
        try (OutputStream file = Files.newOutputStream(filler, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            while (true) {
                file.write(block);
            }
        } catch (IOException full) {
            if (!String.valueOf(full.getMessage()).contains("No space left")) {
                throw full;
            }
        }
    }

    void free() throws IOException {
        Files.delete(filler);
    }

    @Override
    public void close() throws IOException, InterruptedException {
        if (!isOwnMount) {
            Folders.delete(folder);
            return;
        }
        // Lazily: a server that is just ending may still have a file open.
        String complaint = run("umount", "-l", folder.toString());
        if (!complaint.isEmpty()) {
            throw new IOException("Cannot unmount " + folder + ": " + complaint);
        }
    }

    private static String run(String... command) throws IOException, InterruptedException {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String said = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
            return process.waitFor() == 0 ? "" : said + " (exit " + process.exitValue() + ")";
        } catch (IOException missing) {
            return String.valueOf(missing.getMessage());
        }
    }
}
