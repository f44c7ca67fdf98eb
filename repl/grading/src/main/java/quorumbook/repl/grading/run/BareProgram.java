package quorumbook.repl.grading.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Sentence;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.file.AnswerNote;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.CheckResult;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.input.ScriptClass;
import quorumbook.repl.input.SubmittedProgram;

/** A program file that a learner handed in without {@code /submit}, which would have added helper definitions and predictions. */
public record BareProgram(CourseContent content, LessonId exercise, String text) {
    private static final int MAX_NAMES_SHOWN = 5;

    /** How javac names a symbol that it cannot find. */
    private static final Pattern SYMBOL =
            Pattern.compile("(?:method|class|variable)\\s+(\\p{javaJavaIdentifierPart}+)");

    /** Empty for a file that the workbook has written to be handed in, and for an exercise without a program. */
    public static Optional<BareProgram> of(CourseContent content, LessonId exercise, String text) {
        boolean isBare = content.asksForProgram(exercise) && AnswerNote.in(text) == AnswerNote.NOT_RECORDED;
        return isBare ? Optional.of(new BareProgram(content, exercise, text)) : Optional.empty();
    }

    /** The program with the definitions that it uses from the lessons' examples. The program's lines keep their numbers. */
    String withLessonHelpers(Map<String, String> givenValues) {
        List<String> helpers = new LessonHelpers(content, exercise, givenValues).usedBy(text);
        SubmittedProgram parts = SubmittedProgram.of(text);
        return helpers.isEmpty()
                ? text
                : new SubmittedProgram(parts.program(), InputReader.write(helpers) + parts.helpers(), parts.typed())
                        .text();
    }

    /** Sentences that tell the learner what the file lacked in a run that failed. */
    public List<Sentence> missing(AttemptResult result, History history) {
        List<Sentence> notes = new ArrayList<>();
        List<String> unanswered = content.lab(exercise).orElseThrow().questions().keySet().stream()
                .filter(question -> history.prediction(question).isEmpty())
                .toList();
        if (!unanswered.isEmpty()) {
            notes.add(Sentence.of(
                    "The file has no prediction for {0}. Predictions that you type at the prompt are not in your program's file. Hand in the file that /submit writes.",
                    unanswered));
        }
        List<String> undeclared = undeclared(result);
        if (!undeclared.isEmpty()) {
            notes.add(Sentence.of(
                    "The file uses {0}, which it does not declare. Hand in the file that /submit writes, because that includes the helpers that you have defined elsewhere.",
                    undeclared));
        }
        return notes;
    }

    /**
     * At most {@link #MAX_NAMES_SHOWN} of the names that the file uses without declaring them. A name counts only if a compiler error
     * mentions it, because only the compiler knows the inherited members.
     */
    private List<String> undeclared(AttemptResult result) {
        Set<String> inErrors = Stream.concat(
                        Stream.of(result.output()), result.checks().stream().map(CheckResult::actual))
                .flatMap(shown -> SYMBOL.matcher(shown).results())
                .map(symbol -> symbol.group(1))
                .collect(Collectors.toSet());
        String asRun = withLessonHelpers(
                content.lab(exercise).orElseThrow().given(result.seed()).values());
        return LessonHelpers.unresolved(new ScriptClass(asRun)).stream()
                .filter(name -> inErrors.contains(LessonHelpers.withoutParentheses(name)))
                .limit(MAX_NAMES_SHOWN)
                .toList();
    }
}
