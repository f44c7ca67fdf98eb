package quorumbook.repl.grading.store;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import quorumbook.labs.kit.Message;

/** The outputs that could not be written. On Windows that is any file which a spreadsheet has open, and it must not hold up the others. */
public final class WriteFailures {
    /** A full disk fails the page of every learner. */
    private static final int MOST_MESSAGES = 10;

    private final Map<Path, String> messages = new ConcurrentSkipListMap<>();

    public interface Write {
        void run() throws IOException;
    }

    /** Returns whether that file or folder was written, which also ends an earlier failure. */
    public boolean attempt(Path output, Write write) {
        try {
            write.run();
            messages.remove(output);
            return true;
        } catch (IOException e) {
            // A failed move also names our temporary file.
            String why = e instanceof FileSystemException move && move.getOtherFile() != null
                    ? move.getOtherFile()
                    : Disk.why(e);
            messages.put(
                    output,
                    Message.of(
                            "{0} is outdated, because a file cannot be written ({1}). Close the program that has it open, or check the disk space and the permissions, and try again.",
                            output, why));
            return false;
        }
    }

    public Optional<String> of(Path output) {
        return Optional.ofNullable(messages.get(output));
    }

    public List<String> messages() {
        return messages.values().stream().limit(MOST_MESSAGES).toList();
    }
}
