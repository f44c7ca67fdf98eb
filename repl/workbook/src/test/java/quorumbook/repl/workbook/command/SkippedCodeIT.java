package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.labs.io.AtomicFiles;

/** A program that fails because of skipped code is told why, and passes once the remedy is applied as it is worded. */
@Tag("ci")
class SkippedCodeIT extends AtThePrompt {
    private static final String METHODS = """
            void put(String path, String text) throws Exception {
                try {
                    zk.setData(path, text.getBytes(CHARSET), -1);
                } catch (KeeperException.NoNodeException e) {
                    zk.create(path, text.getBytes(CHARSET), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                }
            }
            String read(String path) throws Exception {
                return zk.exists(path, false) == null ? null : new String(Objects.requireNonNullElse(zk.getData(path, false, null), new byte[0]), "UTF-8");
            }
            """;

    @BeforeEach
    void openExercise() {
        dialogue.submitAll("/goto java-client");
    }

    /** The methods work only if this expression gives UTF-8. */
    private static String methodsWith(String charset) {
        return METHODS.replace("CHARSET", charset);
    }

    private static String madeStatic(String methods) {
        return methods.replaceAll("(?m)^(?=void|String)", "static ");
    }

    private String check(String program) throws IOException {
        AtomicFiles.write(workbook.openProgram().orElseThrow().file().path(), program);
        int before = screen.text().length();
        dialogue.submitAll("/check");
        return screen.text().substring(before).replaceAll("\\s+", " ");
    }

    private void assertFailsWith(String program, String... notes) throws IOException {
        String shown = check(program);
        assertThat(shown).contains("Not yet");
        assertThat(shown.substring(0, shown.indexOf('✗'))).containsSubsequence(notes);
    }

    private void assertPasses(String program) throws IOException {
        assertThat(check(program)).contains("Solved").doesNotContain("does not run", "declared twice", "JShell");
    }

    @Test
    void renamingOneOfTwoVariables() throws IOException {
        String first = "var settings = new Properties();\nsettings.put(\"charset\", \"UTF-8\");\n"
                + methodsWith("settings.getProperty(\"charset\")");
        String second = "var settings = new Properties();\n";

        assertFailsWith(
                first + second,
                "settings is declared twice, in lines 1 and 13",
                "Rename one of the two",
                "Line 2: settings.put(",
                "belongs to the first variable settings");
        assertPasses(first + second.replace("settings", "others"));
    }

    @Test
    void writingPrivate() throws IOException {
        String program = "String old = System.setProperty(\"a.charset\", \"UTF-8\");\n"
                + methodsWith("System.getProperty(\"a.charset\")");

        assertFailsWith(program, "Line 1: String old", "old is not a field", "write private before it");
        assertPasses("private " + program);
    }

    @Test
    void deletingTheRequest() throws IOException {
        String request = "    zk.getChildren(\"/\", false);\n";
        String program = "String charset = \"\";\ntry {\n    charset = \"UTF-8\";\n" + request + "} finally {}\n"
                + methodsWith("charset");

        assertFailsWith(program, "Line 2: try { charset =", "its call of getChildren", "Delete its requests");
        assertPasses(program.replace(request, ""));
    }

    @Test
    void movingTheLineAboveTheMethods() throws IOException {
        String variable = "String charset = \"\";\n";
        String line = "charset = \"UTF-8\";\n";

        assertFailsWith(variable + methodsWith("charset") + line, "Line 12: charset =", "move it directly above");
        assertPasses(variable + line + methodsWith("charset"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"instance.charset", "static.charset"})
    void callingTheLineFromAField(String property) throws IOException {
        String line = "System.setProperty(\"%s\", \"UTF-8\");\n".formatted(property);
        String plain = methodsWith("System.getProperty(\"%s\")".formatted(property));
        String methods = property.startsWith("static") ? madeStatic(plain) : plain;
        String field = "private boolean ready = prepare();";

        assertFailsWith(line + methods, "Line 1: System.setProperty", "sees no variable", field);
        assertPasses("boolean prepare() throws Exception {\n" + line + "return true;\n}\n" + field + "\n" + methods);
    }

    @Test
    void aSkippedStatementOfAnOpenedFileIsNamedToo() throws IOException {
        Path other = folder.resolve("other.jsh");
        AtomicFiles.write(
                other, "System.setProperty(\"opened\", \"UTF-8\");\n" + methodsWith("System.getProperty(\"opened\")"));

        dialogue.submitAll("/open " + other + "\n/check");

        assertThat(screen.text()).containsSubsequence("Line 1: System.setProperty", "✗");
    }

    @Test
    void anAssignmentToZkIsSetUpAlsoForStaticMethods() throws IOException {
        String line = "zk = new ZooKeeper(connectString(), 10_000, event -> {}) {};\n";
        String methods = methodsWith("zk.getClass().isAnonymousClass() ? \"UTF-8\" : \"\"");

        assertPasses(line + methods);
        assertPasses(line + madeStatic(methods));
        assertPasses(line + "class Client {\n" + madeStatic(methods) + "}\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "final Properties settings = new Properties();\nsettings.put(\"charset\", \"%s\");\n",
                "Properties settings = new Properties() {{ put(\"charset\", \"%s\"); }};\n"
            })
    void aFieldKeepsWhatItWasMadeFromWhenThatIsDeclaredAgain(String settings) throws IOException {
        assertPasses(settings.formatted("UTF-8") + "final String charset = settings.getProperty(\"charset\");\n"
                + settings.formatted("") + methodsWith("charset + settings.getProperty(\"charset\")"));
    }
}
