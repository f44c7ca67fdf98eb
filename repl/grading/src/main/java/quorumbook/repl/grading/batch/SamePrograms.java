package quorumbook.repl.grading.batch;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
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
import quorumbook.repl.attempt.Submission;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.input.JavaScanner;

/** Finds submissions to one exercise that are the same as each other, or as a published answer. It works on tokens, so they need not compile. */
final class SamePrograms {
    /** The least code of the learner's own that is enough for a match: about five lines. Shorter programs are often the same by chance. */
    private static final int MIN_OWN_TOKENS = 60;

    /** A shorter program is still compared if it has this many identifiers that are not from the lesson. These must then match too. */
    private static final int MIN_OWN_NAMES = 3;

    /** This many consecutive words of a published comment do not appear in a submission by chance. */
    private static final int COMMENT_SEQUENCE_LENGTH = 8;

    private static final Pattern WORD = Pattern.compile("\\p{IsHan}|[\\p{L}\\p{N}&&\\P{IsHan}]++");

    /** This many consecutive tokens that also occur in the lesson count as copied from the lesson. */
    private static final int QUOTED_SEQUENCE_LENGTH = 12;

    private static final Pattern NOT_CODE =
            Pattern.compile("(?m)^[ \\t]*+(?:(?:zk[ \\t]+[a-z]|kafka-|/[a-z]|#).*|(?:import|package) [\\w.* ]++;?)");
    private static final Pattern TOKEN = Pattern.compile("\\p{javaJavaIdentifierPart}++|\\S");

    /** The sequences of tokens and of words, and the single words, that the course provides to every learner. */
    private final Set<List<String>> providedSequences = new HashSet<>();

    private final Map<List<String>, List<String>> authorsByProgram = new LinkedHashMap<>();
    private final List<PublishedAnswer> published = new ArrayList<>();

    /** By their texts. Each submission is asked several questions, and splitting it takes most of their time. */
    private final Map<String, Program> programs = new HashMap<>();

    /** A published answer. {@code declarations} is empty if the answer is so short that anyone could write the same code. */
    private record PublishedAnswer(String name, List<List<String>> declarations, Set<List<String>> comments) {}

    /** A text's tokens, the same with the names masked, and the sequences of words in its comments. */
    private record Program(List<String> tokens, List<String> nameless, Set<List<String>> comments) {}

    private SamePrograms() {}

    public static SamePrograms of(CourseContent courseContent, LessonId exercise, Collection<String> submissions) {
        SamePrograms programs = new SamePrograms();
        CourseCode code = new CourseCode(courseContent, exercise);
        Stream.concat(
                        code.providedCode(submissions),
                        courseContent.lesson(exercise).blocks().stream().flatMap(block -> block.texts().stream()))
                .forEach(programs::addProvidedText);
        code.answers()
                .forEach(answer -> programs.addPublishedAnswer(
                        answer.name(), Submission.withoutHeader(exercise.toString(), answer.text())));
        return programs;
    }

    private Program program(String text) {
        return programs.computeIfAbsent(text, any -> {
            List<String> parts = tokensWithComments(text).toList();
            List<String> tokens = code(parts.stream());
            List<String> words = parts.stream()
                    .filter(SamePrograms::isComment)
                    .flatMap(comment -> words(comment).stream())
                    .toList();
            return new Program(tokens, withoutNames(tokens), sequences(words, COMMENT_SEQUENCE_LENGTH));
        });
    }

    private void addProvidedText(String text) {
        Program program = program(text);
        providedSequences.addAll(sequences(program.tokens, QUOTED_SEQUENCE_LENGTH));
        providedSequences.addAll(sequences(program.nameless, QUOTED_SEQUENCE_LENGTH));
        providedSequences.addAll(sequences(program.tokens, 1));
        providedSequences.addAll(sequences(words(text), COMMENT_SEQUENCE_LENGTH));
        providedSequences.addAll(program.comments);
    }

    private void addPublishedAnswer(String name, String answer) {
        Set<List<String>> comments = new HashSet<>(program(answer).comments);
        comments.removeIf(providedSequences::contains);
        published.add(new PublishedAnswer(
                name,
                distinctiveTokens(program(answer))
                        .map(SamePrograms::declarations)
                        .orElse(List.of()),
                comments));
    }

    public void add(String author, String submission) {
        distinctiveTokens(program(submission))
                .ifPresent(tokens -> authorsByProgram
                        .computeIfAbsent(tokens, any -> new ArrayList<>())
                        .add(author));
    }

    /** Returns the name of a published answer if the submission contains its whole code, or one of its comments. */
    Optional<String> publishedIn(String submission) {
        Program program = program(submission);
        Set<List<String>> code = new HashSet<>(declarations(program.tokens));
        code.addAll(declarations(program.nameless));
        return Stream.concat(
                        published.stream()
                                .filter(each -> !each.declarations.isEmpty() && code.containsAll(each.declarations)),
                        published.stream().filter(each -> !Collections.disjoint(each.comments, program.comments)))
                .map(PublishedAnswer::name)
                .findFirst();
    }

    /** The tokens to compare: with identifiers masked for a long program, unchanged for a short one. Empty if a match could be chance. */
    private Optional<List<String>> distinctiveTokens(Program program) {
        List<String> tokens = program.tokens;
        List<String> nameless = program.nameless;
        if (ownTokens(nameless) >= MIN_OWN_TOKENS) {
            return Optional.of(nameless);
        }
        long ownNames = IntStream.range(0, tokens.size())
                .filter(at -> nameless.get(at).equals("_"))
                .mapToObj(tokens::get)
                .filter(name -> name.length() > 2
                        && !Character.isUpperCase(name.charAt(0))
                        && !providedSequences.contains(List.of(name)))
                .distinct()
                .count();
        return ownTokens(tokens) >= MIN_OWN_TOKENS || ownNames >= MIN_OWN_NAMES
                ? Optional.of(tokens)
                : Optional.empty();
    }

    /**
     * Returns a submission without its comments and layout. Unlike the search for copies, this method keeps commands, predictions and
     * identifiers, because each of them can change the points.
     */
    static List<String> content(String submission) {
        List<String> content = new ArrayList<>();
        int start = 0;
        for (MatchResult line : NOT_CODE.matcher(submission).results().toList()) {
            content.addAll(tokens(submission.substring(start, line.start())));
            content.add(line.group().strip());
            start = line.end();
        }
        content.addAll(tokens(submission.substring(start)));
        content.removeIf(part -> part.startsWith("#"));
        return content;
    }

    /** Counts the tokens that do not come from the starter code or the lesson. */
    int ownTokens(String submission) {
        return ownTokens(program(submission).tokens);
    }

    private int ownTokens(List<String> tokens) {
        BitSet quoted = new BitSet();
        for (int at = 0; at + QUOTED_SEQUENCE_LENGTH <= tokens.size(); at++) {
            if (providedSequences.contains(tokens.subList(at, at + QUOTED_SEQUENCE_LENGTH))) {
                quoted.set(at, at + QUOTED_SEQUENCE_LENGTH);
            }
        }
        return tokens.size() - quoted.cardinality();
    }

    /** Splits the code into top-level declarations. Their order is meaningless, because pasted code is merged into the starter code. */
    private static List<List<String>> declarations(List<String> tokens) {
        List<List<String>> declarations = new ArrayList<>();
        int start = 0;
        int depth = 0;
        for (int at = 0; at < tokens.size(); at++) {
            String token = tokens.get(at);
            if (token.equals("{")) {
                depth++;
            } else if (token.equals("}")) {
                depth--;
            }
            boolean endsDeclaration = depth == 0 && (token.equals("}") || token.equals(";"));
            if (endsDeclaration || at == tokens.size() - 1) {
                declarations.add(tokens.subList(start, at + 1));
                start = at + 1;
            }
        }
        return declarations;
    }

    private static List<String> words(String text) {
        return WORD.matcher(text.toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private static Set<List<String>> sequences(List<String> items, int length) {
        return IntStream.rangeClosed(0, items.size() - length)
                .mapToObj(at -> items.subList(at, at + length))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** The authors of each program that was added more than once. */
    public List<List<String>> groups() {
        return authorsByProgram.values().stream()
                .filter(group -> group.size() > 1)
                .toList();
    }

    private static Stream<String> tokensWithComments(String text) {
        String java = NOT_CODE.matcher(text).replaceAll("");
        return JavaScanner.regions(java).stream()
                .flatMap(region -> region.kind() == JavaScanner.Kind.CODE
                        ? TOKEN.matcher(region.in(java)).results().map(MatchResult::group)
                        : Stream.of(region.in(java)));
    }

    private static boolean isComment(String token) {
        return token.startsWith("//") || token.startsWith("/*");
    }

    private static List<String> tokens(String text) {
        return code(tokensWithComments(text));
    }

    private static List<String> code(Stream<String> tokensWithComments) {
        return tokensWithComments
                .filter(token -> !isComment(token) && !token.equals("final"))
                .toList();
    }

    private static List<String> withoutNames(List<String> tokens) {
        // A member that never occurs without a dot before it belongs to a library, so the learner cannot rename it.
        Set<String> renamableSymbols = IntStream.range(0, tokens.size())
                .filter(at -> at == 0 || !tokens.get(at - 1).equals("."))
                .filter(at -> SourceVersion.isIdentifier(tokens.get(at)) && !SourceVersion.isKeyword(tokens.get(at)))
                .mapToObj(at -> symbol(tokens, at))
                .collect(Collectors.toSet());
        return IntStream.range(0, tokens.size())
                .mapToObj(at -> renamableSymbols.contains(symbol(tokens, at)) ? "_" : tokens.get(at))
                .toList();
    }

    /** Distinguishes the variable {@code size} from the method {@code size()}. */
    private static String symbol(List<String> tokens, int at) {
        return at + 1 < tokens.size() && tokens.get(at + 1).equals("(") ? tokens.get(at) + "(" : tokens.get(at);
    }
}
