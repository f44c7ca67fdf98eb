package quorumbook.repl.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import quorumbook.labs.kit.Message;
import quorumbook.repl.file.StoredFile;
import quorumbook.repl.grading.imports.RelativePaths;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.term.StateFile;

/** Remembers the roster, term file, rubric and language last used with a grades folder. The files are stored as paths, so edits to the files apply. */
final class RememberedFiles {
    private static final StateFile<Content> FILE = new StateFile<>("options.json", Content.class);

    private final Path out;
    private final Map<String, StoredPath> previousFiles;
    private final boolean acceptsChanges;
    private Optional<String> language;
    private final Map<String, StoredPath> currentFiles = new TreeMap<>();

    /** @param files the remembered files, by the name of their option */
    record Content(Map<String, StoredPath> files, Optional<String> language) {}

    /**
     * @param relative the path relative to the grades folder, which stays valid if the file and the folder are moved together
     * @param sha256 of the file's content, by which it is recognized after a move
     */
    record StoredPath(String relative, String absolute, Optional<String> sha256) {}

    RememberedFiles(Path out, boolean acceptsChanges) {
        this.out = out.toAbsolutePath().normalize();
        this.acceptsChanges = acceptsChanges;
        Optional<Content> stored = FILE.read(out);
        language = stored.flatMap(Content::language);
        previousFiles = stored.map(Content::files).orElse(Map.of());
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
                .ifPresent(each -> currentFiles.put(
                        option,
                        new StoredPath(new RelativePaths(out).stored(each.toString()), each.toString(), sha256(each))));
        return file;
    }

    /** Returns the requested language, or else the remembered one. */
    Optional<String> language(Optional<String> requested) {
        Optional<String> remembered = language;
        language = requested.or(() -> remembered);
        return language;
    }

    private static Optional<String> sha256(Path file) {
        try {
            return Optional.of(DigestUtils.sha256Hex(StoredFile.bytes(file)));
        } catch (IOException unreadable) {
            // The reader of that kind of file says what is wrong with it.
            return Optional.empty();
        }
    }

    private Optional<Path> rememberedFile(String option) {
        StoredPath stored = previousFiles.get(option);
        if (stored == null) {
            return Optional.empty();
        }
        Path beside = out.resolve(stored.relative()).normalize();
        Path original = Path.of(stored.absolute());
        Optional<String> known = stored.sha256().or(() -> sha256(original));
        // The marking page reads the files again after each edit, by when this run has accepted their places.
        boolean hasMoved = !beside.equals(original) && !currentFiles.containsKey(option);
        if (hasMoved && Files.exists(beside) && known.isPresent() && !known.equals(sha256(beside))) {
            throw new IllegalArgumentException(Message.of(
                    "The grades folder has moved, and {1} is not the file that earlier runs had as {0} {2}. Give the right one with {0}.",
                    option, beside, stored.absolute()));
        }
        Optional<Path> found = Stream.of(beside, original).filter(Files::exists).findFirst();
        if (found.isEmpty() && !acceptsChanges) {
            throw new IllegalArgumentException(Message.of(
                    "Earlier runs had {0} {1}, and that file is gone. Give it with {0}, or add --accept-changes to go on without it.",
                    option, stored.absolute()));
        }
        Path here = Path.of("").toAbsolutePath();
        return found.map(each -> each.startsWith(here) ? here.relativize(each) : each);
    }

    void save(Store store) throws IOException {
        FILE.write(store, new Content(currentFiles, language));
    }

    /** Refuses a file that is older than the other one that the last run had, as when a command is repeated from the shell's history. */
    void requireNoOlder(String option, Path given) {
        Optional.ofNullable(previousFiles.get(option))
                .map(stored -> out.resolve(stored.relative()).normalize())
                .filter(last -> !acceptsChanges
                        && last.toFile().lastModified() > given.toFile().lastModified())
                .ifPresent(last -> {
                    throw new IllegalArgumentException(Message.of(
                            "{1} is older than {2}, which the last run had, so it may lack grades that the site has. Leave out {0}, or add --accept-changes.",
                            option, given, last));
                });
    }
}
