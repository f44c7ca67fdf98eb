package quorumbook.repl.workbook;

import java.util.Map;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.workbook.handin.HandInLines;

/** Keeps the inputs and files of an unfinished attempt on the disk, for {@code /restore}. */
final class LessonAutosave {
    private final OpenLesson lesson;
    private final LearnerData data;
    private int savedInputs;

    LessonAutosave(OpenLesson lesson, LearnerData data) {
        this.lesson = lesson;
        this.data = data;
    }

    /** Returns whether there were new inputs to save. */
    boolean saveInputs() {
        int inputs = lesson.session().typed().all().size();
        if (!lesson.session().hasExercise() || inputs == savedInputs) {
            return false;
        }
        if (savedInputs == 0) {
            data.unfinished().archive(lesson.id());
        }
        savedInputs = inputs;
        saveUnfinished(linesToRestore());
        if (lesson.isSolved()) {
            data.unfinished().archive(lesson.id());
        }
        return true;
    }

    /** A pass has archived the inputs, so they must be saved again if a later check fails. */
    void markUnsaved() {
        savedInputs = 0;
    }

    /** Saves the inputs with the verdict's line, because they may be handed in after a restart without being restored. */
    void saveVerdict(String line) {
        if (!lesson.isSolved()
                && lesson.program().isEmpty()
                && savedInputs > 0
                && readableFiles().isEmpty()) {
            saveUnfinished(linesToRestore() + line);
        }
    }

    /** A new attempt begins with an empty folder, so {@code /restore} needs Java that writes the files again. */
    void saveFiles() {
        Map<String, String> files = readableFiles();
        if (!files.isEmpty()) {
            saveUnfinished(InputReader.write(FilesInJava.inputsThatWrite(files)));
        }
    }

    /** Also records the seed again if another workbook has changed it, because {@code /restore} uses the journal's last seed. */
    private void saveUnfinished(String inputs) {
        if (data.progress()
                .summary()
                .lesson(lesson.id().toString())
                .filter(last -> last.seed() != lesson.seed())
                .isPresent()) {
            lesson.note("opened", Long.toString(lesson.seed()));
            lesson.notePosition();
        }
        data.unfinished().save(lesson.id(), inputs);
    }

    private String linesToRestore() {
        String lines = InputReader.write(
                lesson.restorable(HandInLines.of(lesson.session().typed())));
        return HandInLines.withEndMarks(lines, lesson.session().typed(), Map.of());
    }

    /** The attempt's files; empty if they cannot be read. That must not prevent leaving the lesson, and the folder remains on the disk. */
    Map<String, String> readableFiles() {
        try {
            return lesson.files();
        } catch (ClusterException unreadable) {
            return Map.of();
        }
    }
}
