package quorumbook.repl.batch;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.Book;

/** Finds answers to one exercise whose Java is the same apart from comments, layout and names. It works on tokens, so they need not compile. */
final class SamePrograms {
    /** About five lines. Shorter programs are often the same by chance. */
    private static final int LEAST_OWN_TOKENS = 60;

    /** So many tokens in a row that the lesson also has are the lesson's. */
    private static final int QUOTED_RUN = 12;

    private static final Pattern NOT_CODE =
            Pattern.compile("(?m)^[ \\t]*+(?:(?:zk[ \\t]+[a-z]|kafka-|/[a-z]|#).*|(?:import|package) [\\w.* ]++;?)");
    private static final Pattern TOKEN = Pattern.compile(
            "//.*|/\\*(?s:.*?)(?:\\*/|\\z)|\"(?:[^\"\\\\\\n]|\\\\.)*+\"?|'\\\\?.'|\\p{javaJavaIdentifierPart}++|\\S");

    private final Set<List<String>> provided = new HashSet<>();
    private final Map<List<String>, List<String>> authors = new LinkedHashMap<>();

    private SamePrograms() {}

    /** The exercise's starter, the model answer of the stage before, and the code in its lesson and hints, are nobody's own. */
    public static SamePrograms of(Book book, LessonId exercise) {
        SamePrograms programs = new SamePrograms();
        Stream.concat(
                        Stream.of(
                                        book.starter(book.firstStage(exercise)),
                                        book.stageBefore(exercise).flatMap(book::answer))
                                .flatMap(Optional::stream),
                        book.lesson(exercise).blocks().stream().flatMap(block -> block.texts().stream()))
                .map(SamePrograms::tokens)
                .forEach(tokens -> {
                    for (int at = 0; at + QUOTED_RUN <= tokens.size(); at++) {
                        programs.provided.add(tokens.subList(at, at + QUOTED_RUN));
                    }
                });
        return programs;
    }

    public void add(String author, String submission) {
        List<String> tokens = tokens(submission);
        BitSet quoted = new BitSet();
        for (int at = 0; at + QUOTED_RUN <= tokens.size(); at++) {
            if (provided.contains(tokens.subList(at, at + QUOTED_RUN))) {
                quoted.set(at, at + QUOTED_RUN);
            }
        }
        if (tokens.size() - quoted.cardinality() >= LEAST_OWN_TOKENS) {
            authors.computeIfAbsent(tokens, any -> new ArrayList<>()).add(author);
        }
    }

    /** The authors of each program that was added more than once. */
    public List<List<String>> groups() {
        return authors.values().stream().filter(group -> group.size() > 1).toList();
    }

    private static List<String> tokens(String text) {
        List<String> tokens = TOKEN.matcher(NOT_CODE.matcher(text).replaceAll(""))
                .results()
                .map(MatchResult::group)
                .filter(token -> !token.startsWith("//") && !token.startsWith("/*"))
                .toList();
        // A member that never occurs without a dot before it is a library's, and the learner cannot rename it.
        Set<String> own = IntStream.range(0, tokens.size())
                .filter(at -> at == 0 || !tokens.get(at - 1).equals("."))
                .filter(at -> SourceVersion.isName(tokens.get(at)))
                .mapToObj(at -> symbol(tokens, at))
                .collect(Collectors.toSet());
        return IntStream.range(0, tokens.size())
                .mapToObj(at -> own.contains(symbol(tokens, at)) ? "_" : tokens.get(at))
                .toList();
    }

    /** Tells the variable {@code size} from the method {@code size()}. */
    private static String symbol(List<String> tokens, int at) {
        return at + 1 < tokens.size() && tokens.get(at + 1).equals("(") ? tokens.get(at) + "(" : tokens.get(at);
    }
}
