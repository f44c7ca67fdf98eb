package quorumbook.repl.input;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Snippets parsed as the members of a class. With a syntax error, it has what javac's parser could recover. */
public final class ParsedMembers {
    private static final String WRAPPER = "class W {";
    private static final Pattern HEADER = Pattern.compile("\\b(?:package|import)\\s[\\w\\s.*$]+;");

    /** The type name that stands for {@code var}. */
    static final String VAR = "Var";

    private static final Pattern VAR_KEYWORD = Pattern.compile("\\bvar(?=\\s+\\p{javaJavaIdentifierStart})");

    private final FileStructure file;

    private ParsedMembers(FileStructure file) {
        this.file = file;
    }

    public static ParsedMembers of(String source) {
        return new ParsedMembers(FileStructure.parse(WRAPPER + source + "\n}"));
    }

    /** As the prompt takes a variable: without its semicolon, and with {@code var}, which a field cannot have. */
    public static ParsedMembers ofSnippets(String source) {
        return of(withVarAsAType(source) + "\n;");
    }

    /** Offsets stay. */
    static String withVarAsAType(String source) {
        return VAR_KEYWORD.matcher(source).replaceAll(VAR);
    }

    public boolean hasErrors() {
        return !file.isValid();
    }

    /** For a source that may be a whole file. Offsets stay. */
    public static ParsedMembers withoutHeader(String source) {
        return of(blankHeader(source));
    }

    /** The source with spaces in place of its package declaration and imports. */
    public static String blankHeader(String source) {
        // The outline has no comments and literals, but other offsets if the source has Unicode escapes.
        String code = JavaOutline.unescaped(source).equals(source)
                ? JavaOutline.of(source).code()
                : source;
        StringBuilder blanked = new StringBuilder(source);
        HEADER.matcher(code)
                .results()
                .forEach(found -> blanked.replace(
                        found.start(), found.end(), found.group().replaceAll("\\S", " ")));
        return blanked.toString();
    }

    /** The trees around that offset, the innermost first. */
    public List<Tree> around(int offset) {
        List<Tree> found = new ArrayList<>();
        new TreeScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
                if (tree != null && start(tree) <= offset && offset < end(tree)) {
                    super.scan(tree, null);
                    found.add(tree);
                }
                return null;
            }
        }.scan(members(), null);
        return found;
    }

    /** The text of each type among these members, with the comments before it, by its name. */
    public static Map<String, String> typesIn(String source) {
        ParsedMembers parsed = of(source);
        Map<String, String> types = new LinkedHashMap<>();
        int from = 0;
        for (Tree member : parsed.hasErrors() ? List.<Tree>of() : parsed.members()) {
            if (member instanceof ClassTree type) {
                types.put(type.getSimpleName().toString(), source.substring(from, parsed.end(type)));
            }
            from = parsed.end(member);
        }
        return types;
    }

    public List<? extends Tree> members() {
        return file.types().isEmpty() ? List.of() : file.types().get(0).getMembers();
    }

    /**
     * If the text is imports and the body of a class, the lines of its members: for each first line, the line after the last. Members
     * that share a line count as one, and the first line is 0. Otherwise it is empty.
     */
    static Map<Integer, Integer> linesOfMembers(String text) {
        String body = blankHeader(text);
        ParsedMembers parsed = of(withVarAsAType(body));
        NavigableMap<Integer, Integer> ends = new TreeMap<>();
        int line = 0;
        int counted = 0;
        for (Tree member : parsed.hasErrors() ? List.<Tree>of() : parsed.members()) {
            int start = Math.max(counted, parsed.start(member));
            int first = line + lineBreaks(body, counted, start);
            counted = Math.max(start, parsed.end(member));
            line = first + lineBreaks(body, start, counted);
            boolean sharesALine = !ends.isEmpty() && first < ends.lastEntry().getValue();
            ends.put(sharesALine ? ends.lastKey() : first, line + 1);
        }
        return ends;
    }

    private static int lineBreaks(String text, int from, int to) {
        return (int)
                text.substring(from, to).chars().filter(each -> each == '\n').count();
    }

    /** The first member, if it is of that kind. */
    public <T extends Tree> Optional<T> first(Class<T> kind) {
        return members().stream().findFirst().filter(kind::isInstance).map(kind::cast);
    }

    public int start(Tree tree) {
        return file.start(tree) - WRAPPER.length();
    }

    public int end(Tree tree) {
        return file.end(tree) - WRAPPER.length();
    }
}
