package quorumbook.repl.workbook.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.labs.text.Texts;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.Interpreters;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.file.LessonFiles;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.input.ParsedInput;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;

/**
 * The imports, methods, types and variables that the learner has defined in each lesson, outside of a program's file. They are stored as
 * {@code TRACK/NAME.jsh}, and defined again when the lesson is next used, even after a restart. A stage of a project inherits the
 * definitions of the previous stage, until the learner changes one. If another workbook has changed the file, this workbook's changes are
 * merged into it.
 */
public final class LessonDefinitions {
    private final Optional<Path> dataFolder;
    private final CourseContent content;
    private final Interpreters interpreters;
    private final Screen screen;
    private final Map<LessonId, CachedDefinitions> byLesson = new HashMap<>();

    /** The lesson whose definitions are known to be in the Java session. */
    private Optional<LessonId> restoredLesson = Optional.empty();

    /** The restored lesson's definitions in the session. Its file may also have definitions from another workbook. */
    private List<String> sessionDefinitions = List.of();

    /** The definitions that a failed write did not store. The write is tried again after the next input. */
    private List<String> unwrittenDefinitions = List.of();

    private boolean hasWarned;

    /** A lesson's cached definitions, valid while its file contains {@code text}. After a failed write, the text is out of date. */
    private record CachedDefinitions(Optional<String> text, List<String> definitions) {}

    /** @param dataFolder the data folder; empty if nothing is to be stored */
    public LessonDefinitions(
            Optional<Path> dataFolder, CourseContent content, Interpreters interpreters, Screen screen) {
        this.dataFolder = dataFolder;
        this.content = content;
        this.interpreters = interpreters;
        this.screen = screen;
    }

    /** Whether the lesson has stored definitions that {@link #restore} has not yet processed. */
    public boolean needRestoring(LessonId lesson) {
        return !restoredLesson.equals(Optional.of(lesson)) && origin(lesson).isPresent();
    }

    /** The lesson itself if it has definitions, or else the nearest earlier stage with definitions. */
    private Optional<LessonId> origin(LessonId lesson) {
        return byLesson.containsKey(lesson)
                        || file(lesson).filter(Files::exists).isPresent()
                ? Optional.of(lesson)
                : content.stageBefore(lesson).flatMap(this::origin);
    }

    /** Defines the lesson's stored definitions that the session lacks, or that another lesson has replaced. */
    public void restore(LessonId lesson) {
        if (restoredLesson.equals(Optional.of(lesson))) {
            return;
        }
        List<String> storedDefinitions = stored(lesson);
        if (needRestoring(lesson)) {
            List<String> known = interpreters.definitions();

            storedDefinitions.stream().filter(each -> !known.contains(each)).forEach(interpreters::evaluateSilently);
            interpreters.preferDefinitions(storedDefinitions);
        }
        sessionDefinitions = storedDefinitions;
        restoredLesson = Optional.of(lesson);
    }

    public List<String> of(LessonId lesson) {
        return restoredLesson.equals(Optional.of(lesson)) ? sessionDefinitions : stored(lesson);
    }

    private List<String> stored(LessonId lesson) {
        return origin(lesson).map(this::ownDefinitions).orElse(List.of());
    }

    private List<String> ownDefinitions(LessonId lesson) {
        try {
            Optional<String> text = files(lesson).isEmpty()
                    ? Optional.empty()
                    : files(lesson).get().read(lesson);
            CachedDefinitions known = byLesson.get(lesson);
            if (known == null || (text.isPresent() && !known.text().equals(text))) {
                byLesson.put(
                        lesson,
                        new CachedDefinitions(
                                text, new InputReader(interpreters::isUnfinished).split(text.orElse(""))));
            }
        } catch (IOException e) {
            warn(Texts.of("Your Java definitions of this lesson cannot be read ({0}).", e));
        }
        return Optional.ofNullable(byLesson.get(lesson))
                .map(CachedDefinitions::definitions)
                .orElse(List.of());
    }

    /**
     * Records the definitions that the input {@code java} has added, and drops the definitions that it has replaced.
     *
     * @param inProgram the definitions that are in the program's file, and so are not stored here
     */
    public void update(LessonId lesson, String java, List<String> inProgram) {
        List<String> before = of(lesson);
        List<String> updatedDefinitions = interpreters.definitions().stream()
                .filter(each -> before.contains(each) || isWrittenIn(java, each))
                .filter(each -> !inProgram.contains(each))
                .toList();
        List<String> typed = updatedDefinitions.stream()
                .filter(each -> isWrittenIn(java, each) || unwrittenDefinitions.contains(each))
                .toList();
        if (!updatedDefinitions.equals(before) || !typed.isEmpty()) {
            applyChange(lesson, updatedDefinitions, typed);
        }
    }

    /** @param typed the definitions that were just entered, even if the session had them already */
    private void applyChange(LessonId lesson, List<String> updatedDefinitions, List<String> typed) {
        List<String> before = of(lesson);
        sessionDefinitions = updatedDefinitions;
        try {
            if (files(lesson).isPresent()) {
                files(lesson).get().runLocked(() -> store(lesson, before, typed));
                unwrittenDefinitions = List.of();
                return;
            }
        } catch (IOException e) {
            unwrittenDefinitions = typed;
            warn(Texts.of("Your Java definitions cannot be stored ({0}). They last until you leave.", e.getMessage()));
        }
        // The definitions were not written, so cache them. Keep the cached text of the file, so that the next write
        // still detects and merges the changes of another workbook.
        if (!updatedDefinitions.equals(before) && stored(lesson).equals(before)) {
            byLesson.put(
                    lesson,
                    new CachedDefinitions(
                            Optional.ofNullable(byLesson.get(lesson)).flatMap(CachedDefinitions::text),
                            updatedDefinitions));
        }
    }

    private void store(LessonId lesson, List<String> before, List<String> typed) throws IOException {
        // Read the file only to throw if it is unreadable, because an unreadable file must not be overwritten.
        Optional<String> unused = files(lesson).orElseThrow().read(lesson);
        List<String> stored = stored(lesson);
        List<String> next = stored.equals(before) ? sessionDefinitions : merged(lesson, stored, before, typed);
        if (!next.equals(stored)) {
            String text = InputReader.write(next);
            AtomicFiles.write(file(lesson).orElseThrow(), text);
            byLesson.put(lesson, new CachedDefinitions(Optional.of(text), next));
        }
    }

    /**
     * Merges this workbook's changes into the definitions that another workbook has stored. If both workbooks have defined the same name,
     * the later definition wins, and the file is backed up first.
     */
    private List<String> merged(LessonId lesson, List<String> stored, List<String> before, List<String> typed)
            throws IOException {
        List<String> next = new ArrayList<>(stored);
        next.removeIf(each -> typed.contains(each) || (before.contains(each) && !sessionDefinitions.contains(each)));
        List<ParsedInput> declared = typed.stream().map(ParsedInput::of).toList();
        if (next.stream()
                .map(ParsedInput::of)
                .anyMatch(each -> declared.stream().anyMatch(each::redefines))) {
            screen.showEvent(Page.of(Span.warning(Texts.of(
                    "This replaces a definition that you made in another workbook. The earlier code is saved as {0}.",
                    files(lesson).orElseThrow().keepCopy(lesson, InputReader.write(stored))))));
        }
        next.addAll(typed);
        // Variables last, as in the session: an initializer needs the methods and types that it uses.
        return ParsedInput.withoutReplaced(next, true).stream()
                .sorted(Comparator.comparing(each -> ParsedInput.of(each).isVariable()))
                .toList();
    }

    /** Whether the Java text contains the definition. A final semicolon is ignored, because the compiler adds one if it is missing. */
    public static boolean isWrittenIn(String java, String definition) {
        return java.contains(definition.endsWith(";") ? definition.substring(0, definition.length() - 1) : definition);
    }

    private void warn(String sentence) {
        if (!hasWarned) {
            hasWarned = true;
            screen.showEvent(Page.of(Span.warning(sentence)));
        }
    }

    /** A programming exercise uses the folder {@code helpers}. {@link ProgramMigration} would take a file in the other for its program. */
    private Optional<LessonFiles> files(LessonId lesson) {
        return dataFolder.map(
                folder -> new LessonFiles(folder.resolve(content.asksForProgram(lesson) ? "helpers" : "definitions")));
    }

    private Optional<Path> file(LessonId lesson) {
        return files(lesson).map(each -> each.file(lesson));
    }
}
