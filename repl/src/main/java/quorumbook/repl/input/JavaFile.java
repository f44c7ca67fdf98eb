package quorumbook.repl.input;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Java source file. Its structure is read without javac, which may see untrusted text only in the compiler's own JVM.
 *
 * @param name without folders
 */
public record JavaFile(String name, String text) {
    /** The class that has {@code zk}, {@code report} and the other predefined names. */
    public static final String WORKBOOK = "quorumbook.Workbook";

    public static final String SUFFIX = ".java";

    private static final Pattern PACKAGE = Pattern.compile("\\s*+package\\s++([\\p{javaJavaIdentifierPart}.]++)\\s*+;");
    private static final Pattern IMPORT = Pattern.compile("import\\s[^{]*+");
    private static final Pattern TYPE = Pattern.compile(
            "(?:(?:@(?!interface)[\\w.]++(?:\\([^)]*+\\))?|public|abstract|final|sealed|non-sealed|strictfp)\\s*+)*+"
                    + "(?:class|@?interface|enum|record)\\s++(\\p{javaJavaIdentifierPart}++)");

    /** For text that came without a file name. */
    static JavaFile unnamed(String text) {
        return new JavaFile(
                new JavaFile("", text).typeNames().stream().findFirst().orElse("Solution") + SUFFIX, text);
    }

    /** Empty for the unnamed package. */
    public String packageName() {
        Matcher found = PACKAGE.matcher(code());
        return found.lookingAt() ? found.group(1) : "";
    }

    /** The offset after the package declaration; 0 if there is none. */
    public int packageEnd() {
        Matcher found = PACKAGE.matcher(code());
        return found.lookingAt() ? found.end() : 0;
    }

    /** The import declarations, as written. */
    public List<String> imports() {
        return declarations().stream().filter(JavaFile::isImport).toList();
    }

    /** The simple names of the top-level types. */
    public List<String> typeNames() {
        return declarations().stream()
                .map(TYPE::matcher)
                .filter(Matcher::lookingAt)
                .map(type -> type.group(1))
                .toList();
    }

    public boolean usesWorkbookClass() {
        return text.contains(WORKBOOK) && code().contains(WORKBOOK);
    }

    /** False for a script that has methods, statements or commands outside of classes. */
    boolean isCompilationUnit() {
        List<String> rest =
                declarations().stream().dropWhile(JavaFile::isImport).toList();
        return usesWorkbookClass()
                || (!rest.isEmpty()
                        && isType(rest.get(0))
                        && (rest.stream().allMatch(JavaFile::isType) || hasAStrayBrace()));
    }

    /** One brace too many makes the members after it look like a script. */
    private boolean hasAStrayBrace() {
        return code().chars()
                        .map(each -> each == '{' ? 1 : each == '}' ? -1 : 0)
                        .sum()
                < 0;
    }

    String code() {
        return JavaOutline.of(text).code();
    }

    /** What follows the package declaration, without comments. */
    List<String> declarations() {
        return split(code().substring(packageEnd()));
    }

    static boolean isImport(String code) {
        return IMPORT.matcher(code).matches();
    }

    static boolean isType(String code) {
        return TYPE.matcher(code).lookingAt();
    }

    /** Cuts code without comments after each outermost semicolon and closing brace. */
    static List<String> split(String code) {
        List<String> parts = new ArrayList<>();
        int depth = 0;
        int start = 0;
        for (int at = 0; at < code.length(); at++) {
            char next = code.charAt(at);
            depth += "({".indexOf(next) >= 0 ? 1 : ")}".indexOf(next) >= 0 ? -1 : 0;
            if (depth == 0 && ";}".indexOf(next) >= 0) {
                parts.add(code.substring(start, at + 1).strip());
                start = at + 1;
            }
        }
        parts.add(code.substring(start).strip());
        parts.removeAll(List.of("", ";"));
        return parts;
    }
}
