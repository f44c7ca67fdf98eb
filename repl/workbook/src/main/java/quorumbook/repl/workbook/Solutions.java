package quorumbook.repl.workbook;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import quorumbook.lessons.LessonId;
import quorumbook.repl.file.LessonFiles;

/** Stores the last passing submission of each exercise in a file, so that it can be handed in at any time. */
public final class Solutions {
    private final Optional<LessonFiles> files;
    /** The solutions that are only in memory, because there is no folder or their file could not be written. */
    private final Map<LessonId, String> unwrittenSolutions = new HashMap<>();

    private Solutions(Optional<Path> folder) {
        this.files = folder.map(LessonFiles::new);
    }

    /** The solutions in that folder, which need not exist. Without a folder, they are held only in memory. */
    static Solutions in(Optional<Path> folder) {
        return new Solutions(folder);
    }

    /** Treats the existing files as written by this workbook, so that they are replaced without a backup copy. */
    void adopt() {
        files.ifPresent(LessonFiles::adopt);
    }

    /**
     * Replaces the stored solution. If another workbook wrote the old solution, a backup copy is retained.
     *
     * @throws IOException if the file could not be written; the solution then stays in memory, and the next call writes it
     */
    public void save(LessonId exercise, String submission) throws IOException {
        unwrittenSolutions.put(exercise, submission);
        if (files.isPresent()) {
            for (Map.Entry<LessonId, String> each :
                    Map.copyOf(unwrittenSolutions).entrySet()) {
                files.get().runLocked(() -> files.get().replace(each.getKey(), each.getValue()));
                unwrittenSolutions.remove(each.getKey());
            }
        }
    }

    boolean isStored(LessonId exercise) {
        return files.isPresent() && Files.isRegularFile(files.get().file(exercise));
    }

    /** Empty if the exercise has not passed. */
    public Optional<String> of(LessonId exercise) throws IOException {
        Optional<String> remembered = Optional.ofNullable(unwrittenSolutions.get(exercise));
        return remembered.isPresent() || files.isEmpty()
                ? remembered
                : files.get().read(exercise);
    }
}
