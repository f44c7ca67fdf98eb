package quorumbook.repl.engine.program;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import quorumbook.labs.text.Texts;
import quorumbook.repl.engine.result.CompileProblem;
import quorumbook.repl.page.look.ForeignText;

/** What a verdict says first if the check has not run code that changes a variable of the program. */
public final class LeftOutCode {
    /** A hand-in has such a statement as a comment that begins like this. */
    public static final String MARK = "// left out: ";

    private static final String HEADING = "The check does not run this code, which changes a variable of your program:";
    private static final String REMEDY =
            "If your methods need it, put it directly below that variable's declaration in your file, and move any request into a method.";
    private static final int MAX_QUOTED = 3;
    private static final int MAX_LENGTH = 66;

    private LeftOutCode() {}

    /**
     * None if nothing is left out.
     *
     * @param typed further statements, which are not in the text
     */
    public static List<String> notes(String text, List<TrialLine> trialLines, List<String> typed) {
        List<String> lines = text.lines().toList();
        Set<Integer> found = trialLines.stream()
                .filter(TrialLine::changesProgram)
                .map(TrialLine::line)
                .collect(Collectors.toSet());
        List<String> quoted = Stream.concat(
                        IntStream.rangeClosed(1, lines.size())
                                .filter(line -> found.contains(line)
                                        || lines.get(line - 1).startsWith(MARK))
                                .mapToObj(line -> quote(lines, line)),
                        typed.stream().map(each -> Texts.of("At the prompt: {0}", shortened(each))))
                .toList();
        List<String> notes = new ArrayList<>();
        if (!quoted.isEmpty()) {
            notes.add(Texts.of(HEADING));
            quoted.stream().limit(MAX_QUOTED).forEach(notes::add);
            if (quoted.size() > MAX_QUOTED) {
                notes.add(total(quoted.size()));
            }
            notes.add(Texts.of(REMEDY));
        }
        return notes;
    }

    public static boolean isAmong(List<String> storedNotes) {
        return storedNotes.contains(HEADING);
    }

    /** Every note that a grader could have stored for this text, in translatable form. */
    public static Stream<String> possibleNotes(String submission) {
        List<String> lines = submission.lines().toList();
        return Stream.concat(
                Stream.of(Texts.of(HEADING), Texts.of(REMEDY)),
                IntStream.rangeClosed(1, lines.size())
                        .boxed()
                        .flatMap(each -> Stream.of(quote(lines, each), total(each))));
    }

    /** @param line counted from 1 */
    static CompileProblem mark(String text, int line) {
        return CompileProblem.warningAtLine(
                        text,
                        line - 1,
                        Texts.of("the check does not run this code, which changes a variable of your program"))
                .withAdvice(Texts.of(REMEDY));
    }

    private static String quote(List<String> lines, int line) {
        return Texts.of("Line {0}: {1}", line, shortened(lines.get(line - 1).replace(MARK, "")));
    }

    private static String total(int count) {
        return Texts.of("There are {0} such statements in all.", count);
    }

    private static String shortened(String code) {
        return ForeignText.cut(code.strip().lines().findFirst().orElse(""), MAX_LENGTH);
    }
}
