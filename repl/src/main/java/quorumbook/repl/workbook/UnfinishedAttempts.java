package quorumbook.repl.workbook;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.labs.kit.Message;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.Submission;
import quorumbook.repl.file.StoredFile;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;

/** The inputs of each exercise's unfinished attempt, stored as {@code TRACK/NAME.jsh} for {@code /restore}. */
final class UnfinishedAttempts {
    private final Optional<Path> folder;
    private final Screen screen;
    private final Map<LessonId, String> inMemory = new HashMap<>();
    private boolean hasWarned;

    /** @param folder empty if nothing is to be stored */
    UnfinishedAttempts(Optional<Path> folder, Screen screen) {
        this.folder = folder;
        this.screen = screen;
    }

    Optional<String> of(LessonId lesson) {
        if (!inMemory.containsKey(lesson)) {
            withFile(lesson, file -> {
                if (Files.exists(file)) {
                    inMemory.put(lesson, StoredFile.text(file));
                }
            });
        }
        return Optional.ofNullable(inMemory.get(lesson)).filter(text -> !text.isBlank());
    }

    void save(LessonId lesson, String inputs) {
        inMemory.put(lesson, inputs);
        withFile(lesson, file -> AtomicFiles.write(file, inputs));
    }

    /** Stops offering the inputs. Their file stays as {@code NAME.previous.jsh}. */
    void archive(LessonId lesson) {
        inMemory.put(lesson, "");
        withFile(lesson, file -> {
            if (Files.isRegularFile(file)) {
                Files.move(
                        file,
                        file.resolveSibling(lesson.name() + ".previous.jsh"),
                        StandardCopyOption.REPLACE_EXISTING);
            }
        });
    }

    private interface FileAction {
        void apply(Path file) throws IOException;
    }

    private void withFile(LessonId lesson, FileAction action) {
        try {
            if (folder.isPresent()) {
                action.apply(folder.get().resolve(lesson.track()).resolve(lesson.name() + ".jsh"));
            }
        } catch (IOException e) {
            if (!hasWarned) {
                hasWarned = true;
                screen.happened(Page.of(Span.warning(Message.of(
                        "Your unfinished attempt cannot be read or stored ({0}). /save FILE writes it elsewhere.",
                        Submission.why(e)))));
            }
        }
    }
}
