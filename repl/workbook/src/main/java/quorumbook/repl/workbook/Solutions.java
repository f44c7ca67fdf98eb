package quorumbook.repl.workbook;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import quorumbook.lessons.LessonId;
import quorumbook.repl.file.LessonFiles;

/** The submission with which each exercise passed last: a file for each, so that it can be handed in at any time. */
public final class Solutions {
    private final Optional<LessonFiles> files;
    /** What is in no file: there is no folder, or it could not be written. */
    private final Map<LessonId, String> unwritten = new HashMap<>();

    private Solutions(Optional<Path> folder) {
        this.files = folder.map(LessonFiles::new);
    }

    /** Those in that folder, which need not exist; without one they are remembered as long as this lives. */
    static Solutions in(Optional<Path> folder) {
        return new Solutions(folder);
    }

    /** See {@link LessonFiles#adopt}. */
    void adopt() {
        files.ifPresent(LessonFiles::adopt);
    }

    /**
     * Takes the place of the one before. If another workbook wrote that one, a copy of it stays.
     *
     * @throws IOException if it could not be written: it is remembered, and written with the next
     */
    public void keep(LessonId exercise, String submission) throws IOException {
        unwritten.put(exercise, submission);
        if (files.isPresent()) {
            for (Map.Entry<LessonId, String> each : Map.copyOf(unwritten).entrySet()) {
                files.get().locked(() -> files.get().replace(each.getKey(), each.getValue()));
                unwritten.remove(each.getKey());
            }
        }
    }

    boolean isStored(LessonId exercise) {
        return files.isPresent() && Files.isRegularFile(files.get().file(exercise));
    }

    /** Empty if the exercise has not passed. */
    public Optional<String> of(LessonId exercise) throws IOException {
        Optional<String> remembered = Optional.ofNullable(unwritten.get(exercise));
        return remembered.isPresent() || files.isEmpty()
                ? remembered
                : files.get().read(exercise);
    }
}
