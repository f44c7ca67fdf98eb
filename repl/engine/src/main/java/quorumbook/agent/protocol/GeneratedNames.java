package quorumbook.agent.protocol;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The names of the classes that hold snippets and programs. The learner has not written them, so no message shows them. */
public final class GeneratedNames {
    /**
     * A number follows it in the name of a program's class. JShell takes such a name for one of its own and hides it in types and
     * values, but never begins its own numbers with a zero.
     */
    public static final String PROGRAM_PREFIX = "REPL.$JShell$0";

    /** The method that has the static initializers of a program's class. */
    public static final String STATIC_INITIALIZER = "$initialize";

    private static final String CLASS = "(?:REPL[./])?\\$JShell\\$\\w+";
    private static final Pattern BEFORE_A_MEMBER =
            Pattern.compile("(?:" + CLASS + "[.$]|quorumbook\\.Workbook\\.)(?=\\p{javaJavaIdentifierStart})");
    private static final Pattern ALONE = Pattern.compile(CLASS);

    /** A snippet's number is followed by its version. The letter after a program's number is that of its facade. */
    private static final Pattern MENTION = Pattern.compile("REPL[./]\\$JShell\\$(?:0\\d+|[1-9]\\w*)");

    private static final Pattern OWNER = Pattern.compile("REPL\\.\\$JShell\\$\\d+|[^$]+");

    private GeneratedNames() {}

    /** Members keep their plain names, and the class itself is called {@code Program}. */
    public static String removedFrom(String text) {
        return ALONE.matcher(BEFORE_A_MEMBER.matcher(text).replaceAll("")).replaceAll("Program");
    }

    /** Whether it is the class of a program, and not one that is nested in it. */
    public static boolean isProgram(String className) {
        return className.startsWith(PROGRAM_PREFIX)
                && className.substring(PROGRAM_PREFIX.length()).matches("\\d+");
    }

    /** Whether it is the frame of a program's field initializers and initializer blocks. */
    public static boolean isInitializer(StackTraceElement frame) {
        return isProgram(frame.getClassName())
                && List.of("<init>", STATIC_INITIALIZER).contains(frame.getMethodName());
    }

    /** Names the program, the snippet or the top-level class of a source file that a class is part of. All versions of a snippet have one name. */
    public static String ownerOf(String className) {
        Matcher owner = OWNER.matcher(className);
        return owner.lookingAt() ? owner.group() : className;
    }

    /** Changes the name of each outermost class of a snippet, which the function gets with a dot after its package. */
    public static String withSuffixes(String text, UnaryOperator<String> suffix) {
        return MENTION.matcher(text)
                .replaceAll(name -> "$0" + suffix.apply(name.group().replace('/', '.')));
    }

    public static boolean isGenerated(String className) {
        return MENTION.matcher(className).lookingAt();
    }

    /** The outermost classes of snippets and programs that a class file or a command refers to. */
    public static Set<String> mentionedIn(byte[] bytes) {
        return mentionedIn(new String(bytes, StandardCharsets.ISO_8859_1));
    }

    public static Set<String> mentionedIn(String text) {
        return MENTION.matcher(text)
                .results()
                .map(each -> each.group().replace('/', '.'))
                .collect(Collectors.toSet());
    }

    public static String simpleNameOfProgram(int version) {
        return PROGRAM_PREFIX.substring(PROGRAM_PREFIX.indexOf('.') + 1) + version;
    }
}
