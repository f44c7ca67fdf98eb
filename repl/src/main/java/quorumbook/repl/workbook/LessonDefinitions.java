package quorumbook.repl.workbook;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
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
 * {@code TRACK/NAME.jsh}, and defined again when the lesson is next used, also after a restart. A stage of a
 * project has those of the stage before, until the learner changes one.
 */
public final class LessonDefinitions {
    private final Optional<Path> folder;
    private final Function<LessonId, Optional<LessonId>> stageBefore;
    private final Interpreters interpreters;
    private final Screen screen;
    private final Map<LessonId, List<String>> byLesson = new HashMap<>();

    /** The lesson whose definitions are known to be in the Java session. */
    private Optional<LessonId> restored = Optional.empty();

    private boolean hasWarned;

    /** @param folder empty if nothing is to be stored */
    LessonDefinitions(
            Optional<Path> folder,
            Function<LessonId, Optional<LessonId>> stageBefore,
            Interpreters interpreters,
            Screen screen) {
        this.stageBefore = stageBefore;
        this.folder = folder;
        this.interpreters = interpreters;
        this.screen = screen;
    }

    /** Whether the lesson has definitions that {@link #restore} has yet to look at. */
    boolean areWaiting(LessonId lesson) {
        return !restored.equals(Optional.of(lesson)) && origin(lesson).isPresent();
    }

    /** The lesson itself if it has definitions, or else the nearest earlier stage that has. */
    Optional<LessonId> origin(LessonId lesson) {
        return byLesson.containsKey(lesson)
                        || file(lesson).filter(Files::exists).isPresent()
                ? Optional.of(lesson)
                : stageBefore.apply(lesson).flatMap(this::origin);
    }

    /** Saves the code to a new file, unless it is blank, and leaves the lesson without definitions. Returns that file. */
    Optional<Path> setAside(LessonId lesson, String code) throws IOException {
        Optional<Path> backup = file(lesson)
                .filter(any -> !code.isBlank())
                .flatMap(own -> Stream.iterate(1, number -> number + 1)
                        .map(number -> own.resolveSibling(lesson.name() + "." + number + ".jsh"))
                        .filter(each -> !Files.exists(each))
                        .findFirst());
        if (backup.isPresent()) {
            AtomicFiles.writeDurably(backup.get(), code);
        }
        byLesson.put(lesson, List.of());
        return backup;
    }

    /** Defines those that the session lacks, or that another lesson has replaced. */
    void restore(LessonId lesson) {
        if (areWaiting(lesson)) {
            List<String> known = interpreters.definitions();
            List<String> own = of(lesson);
            origin(lesson).ifPresent(this::restoreSources);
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
        return origin(lesson).map(this::own).orElse(List.of());
    }

    private List<String> own(LessonId lesson) {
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
