package quorumbook.agent.protocol;

import java.util.regex.Pattern;

/** The names of the classes that hold snippets and programs. The learner has not written them, so no message shows them. */
public final class GeneratedNames {
    /**
     * A number follows it in the name of a program's class. JShell takes such a name for one of its own and hides it in types and
     * values, but never begins its own numbers with a zero.
     */
    public static final String PROGRAM_PREFIX = "REPL.$JShell$0";

    private static final String CLASS = "(?:REPL[./])?\\$JShell\\$\\w+";
    private static final Pattern BEFORE_A_MEMBER =
            Pattern.compile("(?:" + CLASS + "[.$]|quorumbook\\.Workbook\\.)(?=\\p{javaJavaIdentifierStart})");
    private static final Pattern ALONE = Pattern.compile(CLASS);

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

    public static String simpleNameOfProgram(int version) {
        return PROGRAM_PREFIX.substring(PROGRAM_PREFIX.indexOf('.') + 1) + version;
    }
}
