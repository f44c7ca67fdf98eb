package quorumbook.repl.workbook;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.kit.Message;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.LearnerFiles;
import quorumbook.repl.file.FolderLock;
import quorumbook.repl.file.LessonFiles;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;

/** The inputs of each exercise's unfinished attempt, stored as {@code TRACK/NAME.jsh} for {@code /restore}. */
final class UnfinishedAttempts {
    private final Optional<LessonFiles> files;
    private final Screen screen;

    /** The inputs that this process has last read or saved, by lesson. */
    private final Map<LessonId, String> cachedInputs = new HashMap<>();

    private final Set<LessonId> lessonsWithUnsavedInputs = new HashSet<>();
    private final Set<LessonId> warnedOfOtherProcess = new HashSet<>();
    private boolean hasWarned;

    /** @param folder empty if nothing is to be stored */
    UnfinishedAttempts(Optional<Path> folder, Screen screen) {
        this.files = folder.map(LessonFiles::new);
        this.screen = screen;
    }

    /** Treats the existing files as written by this workbook, so that they are replaced without a backup copy. */
    void adopt() {
        files.ifPresent(LessonFiles::adopt);
    }

    Optional<String> of(LessonId lesson) {
        try {
            if (files.isPresent() && !lessonsWithUnsavedInputs.contains(lesson)) {
                cachedInputs.put(lesson, files.get().read(lesson).orElse(""));
            }
        } catch (IOException e) {
            warn(e);
        }
        return Optional.ofNullable(cachedInputs.get(lesson)).filter(text -> !text.isBlank());
    }

    void save(LessonId lesson, String inputs) {
        change(lesson, inputs, () -> files.orElseThrow().replace(lesson, inputs));
    }

    /** Stops offering the inputs for {@code /restore}. Their file is renamed to {@code NAME.previous.jsh}. */
    void archive(LessonId lesson) {
        change(lesson, "", () -> files.orElseThrow().rename(lesson, lesson.name() + ".previous.jsh"));
    }

    private void change(LessonId lesson, String inputs, FolderLock.Action write) {
        Optional<String> before = lessonsWithUnsavedInputs.contains(lesson)
                ? Optional.empty()
                : Optional.ofNullable(cachedInputs.get(lesson));
        boolean isAlsoOpenElsewhere = before.isPresent()
                && of(lesson).filter(stored -> !stored.equals(before.get())).isPresent();
        cachedInputs.put(lesson, inputs);
        lessonsWithUnsavedInputs.add(lesson);
        if (files.isEmpty()) {
            return;
        }
        try {
            files.get().runLocked(write);
            lessonsWithUnsavedInputs.remove(lesson);
            if (isAlsoOpenElsewhere && warnedOfOtherProcess.add(lesson)) {
                screen.showEvent(Page.of(Span.faint(Message.of(
                        "This exercise is also in use in another workbook. Later, /restore runs the lines of the workbook in which you typed last. The lines of the other one are kept in {0}.",
                        files.get().track(lesson)))));
            }
        } catch (IOException e) {
            warn(e);
        }
    }

    private void warn(IOException e) {
        if (!hasWarned) {
            hasWarned = true;
            screen.showEvent(Page.of(Span.warning(Message.of(
                    "Your unfinished attempt cannot be read or stored ({0}). /save FILE writes it elsewhere.",
                    LearnerFiles.describeFailure(e)))));
        }
    }
}
