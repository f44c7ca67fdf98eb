package quorumbook.repl.grading.batch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.repl.file.StoredFile;

/**
 * Deletes the files that an earlier run wrote into a folder and this run did not, such as those of a result whose receipt was deleted. Only
 * files that are listed in the folder's {@code .written} file are deleted, because the user may have put other files there.
 */
final class Leftovers {
    private static final String LIST_FILE = ".written";

    private Leftovers() {}

    static boolean wasWritten(Path folder) {
        return Files.exists(folder.resolve(LIST_FILE));
    }

    /** Creates the folder's list if it has none, so that later runs rewrite the folder even if this run is interrupted. */
    static void begin(Path folder) throws IOException {
        if (!wasWritten(folder)) {
            remove(folder, List.of());
        }
    }

    /** Deletes the listed files that are not in {@code written}, and stores {@code written} as the list for the next run. */
    static void remove(Path folder, List<Path> written) throws IOException {
        TreeSet<String> now = written.stream()
                .map(file -> folder.relativize(file).toString())
                .collect(Collectors.toCollection(TreeSet::new));
        Path list = folder.resolve(LIST_FILE);
        for (String name : Files.exists(list) ? StoredFile.text(list).lines().toList() : List.<String>of()) {
            Path file = folder.resolve(name).normalize();
            boolean isFileInFolder =
                    file.startsWith(folder.normalize()) && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS);
            if (isFileInFolder && !now.contains(name)) {
                Files.delete(file);
            }
        }
        AtomicFiles.write(list, String.join("\n", now) + "\n");
    }
}
