package quorumbook.repl.workbook;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.LoggerFactory;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.labs.text.Texts;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.Interpreters;
import quorumbook.repl.file.StoredFile;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;

/**
 * The imports, methods, types and variables that the learner has defined in each lesson. They are stored as
 * {@code TRACK/NAME.jsh}, and defined again when the lesson is next used, also after a restart.
 */
public final class LessonDefinitions {
    private final Optional<Path> folder;
    private final Interpreters interpreters;
    private final Screen screen;
    private final Map<LessonId, List<String>> byLesson = new HashMap<>();

    /** The lesson whose definitions are known to be in the Java session. */
    private Optional<LessonId> restored = Optional.empty();

    private boolean hasWarned;

    /** @param folder empty if nothing is to be stored */
    LessonDefinitions(Optional<Path> folder, Interpreters interpreters, Screen screen) {
        this.folder = folder;
        this.interpreters = interpreters;
        this.screen = screen;
    }

    /** Whether the lesson has definitions that {@link #restore} has yet to look at. */
    boolean areWaiting(LessonId lesson) {
        return !restored.equals(Optional.of(lesson))
                && (byLesson.containsKey(lesson)
                        || file(lesson).filter(Files::exists).isPresent());
    }

    /** Defines those that the session lacks, or that another lesson has replaced. */
    void restore(LessonId lesson) {
        if (areWaiting(lesson)) {
            List<String> known = interpreters.definitions();
            List<String> own = of(lesson);
            restoreSources(lesson);
            own.stream().filter(each -> !known.contains(each)).forEach(interpreters::define);
            interpreters.prefer(own);
        }
        restored = Optional.of(lesson);
    }

    private void restoreSources(LessonId lesson) {
        try {
            if (folder.isPresent()) {
                new DefinitionSources(file(lesson).orElseThrow()).restore(interpreters.files());
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(LessonDefinitions.class).warn("The lines of opened files are not restored.", e);
        }
    }

    List<String> of(LessonId lesson) {
        if (!byLesson.containsKey(lesson) && file(lesson).filter(Files::exists).isPresent()) {
            try {
                String text = StoredFile.text(file(lesson).orElseThrow());
                byLesson.put(lesson, new InputReader(interpreters::isUnfinished).split(text));
            } catch (IOException e) {
                warn(Texts.of("Your Java definitions of this lesson cannot be read ({0}).", e));
            }
        }
        return byLesson.getOrDefault(lesson, List.of());
    }

    /** Takes note of what an input has defined, and forgets what it has replaced. */
    void update(LessonId lesson, String java) {
        List<String> before = of(lesson);
        List<String> now = interpreters.definitions().stream()
                .filter(each -> before.contains(each) || isWrittenIn(java, each))
                .toList();
        if (!now.equals(before)) {
            byLesson.put(lesson, now);
        }
        try {
            if (folder.isPresent() && !now.equals(before)) {
                AtomicFiles.write(file(lesson).orElseThrow(), InputReader.write(now));
            }
            // The same definitions may have moved to other lines.
            if (folder.isPresent() && now.stream().anyMatch(each -> isWrittenIn(java, each))) {
                new DefinitionSources(file(lesson).orElseThrow()).store(interpreters.files(), now);
            }
        } catch (IOException e) {
            warn(Texts.of("Your Java definitions cannot be stored ({0}). They last until you leave.", e.getMessage()));
        }
    }

    /** The compiler adds a missing semicolon to a definition's source. */
    public static boolean isWrittenIn(String java, String definition) {
        return java.contains(definition.endsWith(";") ? definition.substring(0, definition.length() - 1) : definition);
    }

    private void warn(String sentence) {
        if (!hasWarned) {
            hasWarned = true;
            screen.happened(Page.of(Span.warning(sentence)));
        }
    }

    private Optional<Path> file(LessonId lesson) {
        return folder.map(root -> root.resolve(lesson.track()).resolve(lesson.name() + ".jsh"));
    }
}
