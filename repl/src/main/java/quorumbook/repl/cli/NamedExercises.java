package quorumbook.repl.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import quorumbook.repl.file.StoredFile;
import quorumbook.repl.grading.store.Store;

/** The exercises given with --exercise in any run for this output folder. They stay on the pages even if nobody handed them in. */
final class NamedExercises {
    private static final String FILE = "assigned.txt";

    private NamedExercises() {}

    /** Adds these to the folder's list, and returns all. */
    static List<String> keep(Path out, Store store, List<String> named) throws IOException {
        Path file = out.resolve(FILE);
        Stream<String> earlier =
                Files.exists(file) ? new String(StoredFile.bytes(file), UTF_8).lines() : Stream.empty();
        List<String> all = Stream.concat(earlier, named.stream())
                .map(String::strip)
                .filter(id -> !id.isEmpty())
                .distinct()
                .toList();
        if (!named.isEmpty()) {
            store.keep(FILE, String.join("\n", all) + "\n");
        }
        return all;
    }
}
