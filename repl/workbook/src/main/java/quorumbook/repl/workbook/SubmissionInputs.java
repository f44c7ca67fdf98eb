package quorumbook.repl.workbook;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.input.Language;
import quorumbook.repl.workbook.handin.HandInLines;
import quorumbook.repl.workbook.program.LessonDefinitions;

/** Chooses the inputs with which a grader can repeat an attempt. */
final class SubmissionInputs {
    private static final Pattern GIVEN = Pattern.compile("\\bgiven\\(\"([^\"]*)\"\\)");

    private SubmissionInputs() {}

    /**
     * The typed inputs or, if the exercise judges files, Java that writes those files. The grader starts without Java definitions, so the
     * inputs are preceded by this lesson's definitions, and by any definitions from other lessons that this code uses.
     */
    static List<String> of(OpenLesson lesson) throws InterruptedException {
        Map<String, String> files = lesson.files();
        if (!files.isEmpty()) {
            return FilesInJava.inputsThatWrite(files);
        }
        AttemptSession session = lesson.session();
        List<String> typed = HandInLines.of(session.typedLines());
        String java = typed.stream()
                .filter(input -> Language.of(input) == Language.JAVA)
                .collect(Collectors.joining("\n"));

        // Until the session starts, the interpreter has the definitions of another attempt.
        if (java.isEmpty() || !session.isStarted()) {
            return typed;
        }
        String lessonDefinitions = String.join("\n", lesson.definitions());
        Stream<String> neededDefinitions =
                session.interpreters().definitionsUsedBy(lessonDefinitions + "\n" + java).stream()
                        .filter(each ->
                                usesOnlyGivenValues(each, session.given().values()))
                        .filter(each -> session.typedLines().all().stream()
                                .noneMatch(input -> LessonDefinitions.isWrittenIn(input.text(), each)))
                        .map(each -> HandInLines.withServerNames(each, session.typedLines()));
        return Stream.concat(neededDefinitions, typed.stream()).toList();
    }

    /** Whether each {@code given("name")} in the definition has a value. If not, it belongs to another exercise and would fail. */
    private static boolean usesOnlyGivenValues(String definition, Map<String, String> given) {
        return GIVEN.matcher(definition).results().allMatch(asked -> given.containsKey(asked.group(1)));
    }
}
