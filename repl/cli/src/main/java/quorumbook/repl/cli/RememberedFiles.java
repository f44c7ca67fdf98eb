package quorumbook.repl.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.repl.file.Sha256;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.term.StateFile;

/** Remembers the roster, term file and rubric last used with a grades folder. Only paths are stored, so edits to the files apply. */
final class RememberedFiles {
    private static final StateFile<Content> FILE = new StateFile<>("options.json", Content.class);

    private final Path out;
    private final Map<String, StoredPath> previousFiles;
    private final boolean acceptsChanges;
    private final String command;
    private final boolean repeatsLastCommand;
    private final Map<String, StoredPath> currentFiles = new TreeMap<>();

    /**
     * @param files the remembered files, by the name of their option
     * @param command a hash that identifies the submissions and exercises of the last command
     */
    record Content(Map<String, StoredPath> files, String command) {}

    /**
     * @param relative the path relative to the grades folder, which stays valid if the file and the folder are moved together
     * @param given whether the last command had the option
     */
    record StoredPath(String relative, String absolute, boolean given) {}

    /** @param selectedNames the assignments and exercises that the command names */
    RememberedFiles(Path out, boolean acceptsChanges, List<Path> submissions, List<String> selectedNames) {
        this.out = out.toAbsolutePath().normalize();
        this.acceptsChanges = acceptsChanges;
        // The file's size is part of the hash, because Canvas gives each download the same name.
        command = Sha256.of(selectedNames
                + submissions.stream()
                        .map(each -> each.toAbsolutePath().normalize()
                                + (Files.isRegularFile(each)
                                        ? " " + each.toFile().length()
                                        : ""))
                        .toList()
                        .toString());
        Optional<Content> stored = FILE.read(out);
        previousFiles = stored.map(Content::files).orElse(Map.of());
        repeatsLastCommand =
                !submissions.isEmpty() && stored.map(Content::command).equals(Optional.of(command));
    }

    /**
     * Returns the given file, or else the remembered file.
     *
     * @throws IllegalArgumentException if the remembered file no longer exists
     */
    Optional<Path> file(String option, Optional<Path> given) {
        Optional<Path> file = given.or(() -> rememberedFile(option));
        currentFiles.remove(option);
        file.map(each -> each.toAbsolutePath().normalize())
                .ifPresent(each ->
                        currentFiles.put(option, new StoredPath(relative(each), each.toString(), given.isPresent())));
        return file;
    }

    private Optional<Path> rememberedFile(String option) {
        StoredPath stored = previousFiles.get(option);
        // As in releases up to 1.11.0, repeating the command with --accept-changes and without an option drops that
        // option.
        if (stored == null || (acceptsChanges && repeatsLastCommand && stored.given())) {
            return Optional.empty();
        }
        Optional<Path> found = Stream.of(out.resolve(stored.relative()).normalize(), Path.of(stored.absolute()))
                .filter(Files::exists)
                .findFirst();
        if (found.isEmpty() && !acceptsChanges) {
            throw new IllegalArgumentException(Message.of(
                    "Earlier runs had {0} {1}, and that file is gone. Give it with {0}, or add --accept-changes to go on without it.",
                    option, stored.absolute()));
        }
        Path here = Path.of("").toAbsolutePath();
        return found.map(each -> each.startsWith(here) ? here.relativize(each) : each);
    }

    /** Returns the path relative to the grades folder, or the absolute path for a file on another Windows drive. */
    private String relative(Path file) {
        boolean hasSameRoot = Objects.equals(file.getRoot(), out.getRoot());
        return (hasSameRoot ? out.relativize(file) : file).toString().replace('\\', '/');
    }

    void save(Store store) throws IOException {
        FILE.write(store, new Content(currentFiles, command));
    }
}
