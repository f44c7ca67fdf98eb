package quorumbook.repl.workbook;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.Interpreters;
import quorumbook.repl.course.Book;
import quorumbook.repl.engine.Predefined;
import quorumbook.repl.engine.result.Evaluation;
import quorumbook.repl.input.ParsedInput;
import quorumbook.repl.input.SealedOrder;

/**
 * Makes the Java session agree with a program's file. The session also has helpers: the lesson's examples, variables that were typed,
 * and the code of other lessons. Only the prompt's thread uses it.
 */
final class ProgramLoader {
    private final Book book;
    private final Interpreters java;
    private final LessonDefinitions definitions;
    private final Map<String, ParsedInput> parsed = new HashMap<>();

    /** The snippets that came from each exercise's file. The stages of a project share one entry. */
    private final Map<LessonId, Set<ParsedInput>> fromFile = new HashMap<>();

    private Optional<Loaded> loaded = Optional.empty();

    /** A new attempt has a new JVM, in which variables must be initialized again. */
    private record Loaded(AttemptSession attempt, List<ParsedInput> declarations) {}

    ProgramLoader(Book book, Interpreters java, LessonDefinitions definitions) {
        this.book = book;
        this.java = java;
        this.definitions = definitions;
    }

    private List<ParsedInput> declarationsAmong(List<String> snippets) {
        return snippets.stream()
                .distinct()
                .map(each -> parsed.computeIfAbsent(each, ParsedInput::of))
                .filter(ParsedInput::isDeclaration)
                .toList();
    }

    private List<ParsedInput> inSession() {
        return declarationsAmong(java.snippets());
    }

    Set<ParsedInput> fromFile(LessonId lesson) {
        return fromFile.computeIfAbsent(book.firstStage(lesson), any -> new HashSet<>());
    }

    /** What the lesson's program may use. Variables come last, because their initializers need the rest. */
    List<ParsedInput> helpers(LessonId lesson) {
        List<ParsedInput> stored = declarationsAmong(definitions.of(lesson));
        return Stream.concat(
                        inSession().stream().filter(each -> stored.stream().noneMatch(each::redefines)),
                        stored.stream())
                .filter(each -> !fromFile(lesson).contains(each))
                .sorted(Comparator.comparing(ParsedInput::isVariable).thenComparing(each -> !each.isImport()))
                .toList();
    }

    boolean hasLoaded(LessonId lesson, AttemptSession attempt, List<ParsedInput> declarations) {
        return loaded.equals(Optional.of(new Loaded(attempt, declarations)))
                && inSession().containsAll(fromFile(lesson));
    }

    /**
     * Defines the whole program anew, as a grader would. Replacing single methods could compile one against the old version of another.
     *
     * @param obsolete selects further definitions to remove from the session
     * @return the evaluations that failed
     */
    List<Evaluation> load(
            LessonId lesson,
            AttemptSession attempt,
            List<ParsedInput> declarations,
            List<ParsedInput> helpers,
            Predicate<ParsedInput> obsolete) {
        unload(lesson, declarations, helpers, obsolete);
        List<ParsedInput> present = inSession();
        List<Evaluation> failed = new ArrayList<>();
        for (String each : SealedOrder.parentsFirst(ParsedInput.texts(
                declarations.stream().filter(one -> !present.contains(one)).toList()))) {
            Optional.of(java.define(each))
                    .filter(evaluation -> !evaluation.succeeded())
                    .ifPresent(failed::add);
        }
        noteDefined(lesson, declarations);
        storeHelpers(lesson, "", helpers);
        if (failed.isEmpty()) {
            noteLoaded(attempt, declarations);
        }
        return failed;
    }

    /** Removes what came from the file, and what the next declarations replace. Imports that stay are kept, because each one recompiles all snippets. */
    void unload(LessonId lesson, List<ParsedInput> next, List<ParsedInput> helpers, Predicate<ParsedInput> obsolete) {
        loaded = Optional.empty();
        List<String> predefined = Predefined.allImports();
        List<ParsedInput> removed = Stream.concat(
                        fromFile(lesson).stream(),
                        inSession().stream().filter(obsolete.or(each -> each.isHiddenBy(next))))
                .filter(each -> !(each.isImport() && (next.contains(each) || predefined.contains(each.text()))))
                .toList();
        // JShell can crash when it recompiles a method whose parameter's type is gone, so such methods go first.
        Stream<ParsedInput> dependent = inSession().stream()
                .filter(each -> each.isMethod()
                        && removed.stream()
                                .anyMatch(type -> !type.isMethod() && !type.isVariable() && each.needs(type)));
        Stream.concat(removed.stream(), dependent)
                .sorted(Comparator.comparing((ParsedInput each) -> !each.isMethod())
                        .thenComparing(each -> !each.isVariable())
                        .thenComparing(ParsedInput::isImport))
                .flatMap(each -> each.names().stream())
                .distinct()
                .forEach(java::drop);
        fromFile(lesson).clear();
        // Dropping a name drops all of its overloads.
        List<ParsedInput> present = inSession();
        helpers.stream().filter(each -> !present.contains(each)).forEach(each -> java.define(each.text()));
    }

    /** These declarations of the file have been evaluated. */
    void noteDefined(LessonId lesson, List<ParsedInput> declarations) {
        Predicate<ParsedInput> isAmong = each -> declarations.stream().anyMatch(each::redefines);
        fromFile(lesson).removeIf(isAmong);
        inSession().stream().filter(isAmong).forEach(fromFile(lesson)::add);
        // The session also remembers a declaration that did not compile, until its name is dropped.
        declarations.stream()
                .filter(each -> fromFile(lesson).stream().noneMatch(each::redefines))
                .toList()
                .forEach(fromFile(lesson)::add);
    }

    /** What this input has declared in the session no longer comes from the file. */
    void noteReplaced(LessonId lesson, ParsedInput input) {
        if (fromFile(lesson).removeIf(input::redefines)) {
            loaded = Optional.empty();
        }
    }

    void noteLoaded(AttemptSession attempt, List<ParsedInput> declarations) {
        loaded = Optional.of(new Loaded(attempt, declarations));
    }

    /**
     * Stores the definitions in that source with the lesson, unless they are part of its file.
     *
     * @param used are stored too, so that the helpers from other lessons are there after a restart
     */
    void storeHelpers(LessonId lesson, String source, List<ParsedInput> used) {
        definitions.update(
                lesson,
                source + "\n" + String.join("\n", ParsedInput.texts(used)),
                ParsedInput.texts(List.copyOf(fromFile(lesson))));
    }
}
