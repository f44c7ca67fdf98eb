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
        int inputs = lesson.session().typedLines().all().size();
        if (!lesson.session().hasExercise() || inputs == savedInputs) {
            return false;
        }
        if (savedInputs == 0) {
            data.unfinishedAttempts().archive(lesson.id());
        }
        savedInputs = inputs;
        saveUnfinished(linesToRestore());
        if (lesson.isSolved()) {
            data.unfinishedAttempts().archive(lesson.id());
        }
        return true;
    }

    /** Makes {@link #saveInputs} save all inputs again. This is needed if a check fails after a pass, because the pass archived them. */
    void markUnsaved() {
        savedInputs = 0;
    }

    /**
     * Saves the inputs with {@code line}, which states the last verdict, because after a restart they may be handed in without a restore.
     * Does nothing if the exercise is solved, has a program or files, or has no saved inputs.
     */
    void saveVerdict(String line) {
        if (!lesson.isSolved()
                && lesson.program().isEmpty()
                && savedInputs > 0
                && readableFiles().isEmpty()) {
            saveUnfinished(linesToRestore() + line);
        }
    }

    /** Saves the attempt's files as Java that writes them again, because {@code /restore} begins with an empty folder. */
    void saveFiles() {
        Map<String, String> files = readableFiles();
        if (!files.isEmpty()) {
            saveUnfinished(InputReader.write(FilesInJava.inputsThatWrite(files)));
        }
    }

    /** Saves the inputs. Also records the seed again if another workbook has changed it, because {@code /restore} uses the last seed. */
    private void saveUnfinished(String inputs) {
        if (data.progress()
                .summary()
                .lesson(lesson.id().toString())
                .filter(last -> last.seed() != lesson.seed())
                .isPresent()) {
            lesson.note("opened", Long.toString(lesson.seed()));
            lesson.notePosition();
        }
        data.unfinishedAttempts().save(lesson.id(), inputs);
    }

    private String linesToRestore() {
        String lines = InputReader.write(
                lesson.restorable(HandInLines.of(lesson.session().typedLines())));
        return HandInLines.withEndMarks(lines, lesson.session().typedLines(), Map.of());
    }

    /** The attempt's files; empty if they cannot be read. A read error must not prevent leaving the lesson, and the files stay on disk. */
    Map<String, String> readableFiles() {
        try {
            return lesson.files();
        } catch (ClusterException unreadable) {
            return Map.of();
        }
    }
}
