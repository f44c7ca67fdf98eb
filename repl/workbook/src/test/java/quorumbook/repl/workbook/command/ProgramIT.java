package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.file.SavedText;
import quorumbook.repl.input.SubmittedProgram;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.workbook.Journal;
import quorumbook.repl.workbook.Workbook;
import quorumbook.repl.workbook.program.Starter;

/** The file of a programming exercise is the program, however its text got there. */
@Tag("ci")
class ProgramIT extends AtThePrompt {
    private static final LessonId CLIENT = LessonId.of("zookeeper/java-client");
    private static final String PUT = """
            void put(String path, String text) throws Exception {
                try {
                    zk.setData(path, text.getBytes("UTF-8"), -1);
                } catch (KeeperException.NoNodeException e) {
                    zk.create(path, text.getBytes("UTF-8"), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                }
            }
            """;
    private static final String READ = """
            String read(String path) throws Exception {
                try {
                    return new String(Objects.requireNonNullElse(zk.getData(path, false, null), new byte[0]), "UTF-8");
                } catch (KeeperException.NoNodeException e) {
                    return null;
                }
            }
            """;

    private Path file;

    @BeforeEach
    void restart() throws IOException {
        workbook.close();
        workbook = new Workbook(
                app,
                CourseContent.in(HOME),
                screen,
                Optional.of(Journal.at(folder.resolve("data/journal"))),
                () -> 1,
                app::clusters);
        dialogue = new PromptConversation(workbook);
        workbook.navigator().open(CLIENT);
        workbook.openProgram().orElseThrow().file().create();
        file = folder.resolve("data/programs/zookeeper/java-client.jsh");
    }

    private String type(String text) {
        int before = screen.text().length();
        dialogue.submitAll(text);
        return screen.text().substring(before);
    }

    @Test
    @Tag("smoke")
    void whatAnotherEditorSavesIsCalledCheckedAndHandedIn() throws Exception {
        String start = Files.readString(file);
        workbook.lesson().content().runs().forEach(example -> type(example.source()));
        type("int experiment = 1");
        assertThat(file).hasContent(start);

        Files.writeString(file, PUT.replace("-1", "0") + READ + "int extra() { return 7; }\n");
        assertThat(type("extra()")).contains("==> 7");
        assertThat(type("/check")).contains("Checking java-client.jsh", "java-client.jsh:3");

        Files.writeString(file, PUT.replace("-1);", "-1)") + READ);
        assertThat(type("/check\n/hint\nread(\"/\")"))
                .contains("java-client.jsh:3: ")
                .doesNotContain("hint 1", "BadVersion", "==>");
        Files.writeString(file, PUT);
        assertThat(type("/check")).contains("String read(String path)").doesNotContain("Checking");

        String right = start.replace(Starter.withoutTask(start), PUT + READ);
        Files.writeString(file, right);
        assertThat(type("extra()")).contains("cannot find symbol");
        assertThat(type("/check")).contains("Solved");
        assertThat(workbook.solutions().of(CLIENT).orElseThrow().lines().skip(2).toList())
                .isEqualTo((right + "// /check: passed").lines().skip(2).toList());
        assertThat(type("/compare")).contains("Your solution\n" + PUT + READ);
    }

    @Test
    void typedCodeJoinsTheFileAndHelpersOfOtherLessonsStayUsable() throws Exception {
        type(
                "/goto tree\nimport java.sql.*;\nimport org.apache.zookeeper.*;\nint any() { return -1; }\nint unused() { return 0; }\n/goto java-client");
        type("int version = any()\n// Mine.\n" + PUT.replace("-1", "version")
                + READ.replace("String path", "string path") + READ + "zk create /mine");
        assertThat(file)
                .content()
                .containsSubsequence("int version = any();", "// Mine.\nvoid put", READ)
                .doesNotContain("TODO", "string path", "int any");

        String submission = workbook.lesson().submission();
        assertThat(SubmittedProgram.of(submission).helpers().strip()).isEqualTo("int any() { return -1; }");
        assertThat(SubmittedProgram.of(submission).typed()).isEqualTo("zk create /mine\n");

        restart();
        assertThat(type("/check")).contains("Solved");
        String dropped = type("/drop read");
        assertThat(file).content().doesNotContain(READ);
        undo(dropped);
        assertThat(file).content().contains(READ);
    }

    @Test
    void anOpenedProgramKeepsItsLinesAndTheReplacedTextIsKept() throws Exception {
        Files.writeString(file, "// my notes\nvoid put(");
        Path mine = Files.writeString(folder.resolve("mine.jsh"), "zk ls /\n" + PUT.replace("-1", "0") + READ);

        assertThat(type("/open " + mine + "\n/check")).contains("copied from mine.jsh", "mine.jsh:4");
        assertThat(workbook.lesson().submission()).startsWith("\n" + PUT.replace("-1", "0"));
        assertThat(file.resolveSibling("java-client.1.jsh")).hasContent("// my notes\nvoid put(");

        Files.writeString(mine, PUT.replace("String text", "String") + READ);
        assertThat(type("/open " + mine + "\n/check"))
                .contains("cannot be checked yet")
                .doesNotContain("BadVersion");
        Files.writeString(mine, PUT + READ);
        assertThat(type("/open " + mine + "\n/check")).contains("Solved");
        Files.writeString(file, READ + PUT);
        undo(type("/open " + mine));
        assertThat(file).hasContent(READ + PUT);
        Files.writeString(mine, PUT);
        assertThat(type("/open " + mine + "\n/check")).contains("cannot be checked yet");
    }

    @Test
    void theFilesCommandsAndStatementsAreHandedInAsTheyRan() throws Exception {
        String code = "import java.sql.*;\n// read/write\n" + PUT + READ;
        type("zk create /mine");
        Files.writeString(file, code + "zk set /mine wrong\n");
        type("/open " + file);
        Files.writeString(file, code + "zk set /mine right\nput(\"/x\", \"hi\");\nString s = read(\"/x\");\n");
        assertThat(type("/check")).containsSubsequence("s ==> \"hi\"", "Solved");

        SubmittedProgram submission = SubmittedProgram.of(workbook.lesson().submission());
        assertThat(submission.program()).startsWith(code + "// zk set /mine right\n// put(");
        assertThat(submission.typed()).startsWith("zk create /mine\nzk set /mine wrong\nzk set /mine right\n\n");

        Files.writeString(file, code + "int typo = ;");
        assertThat(type("1 + 1")).contains("==> 2");
    }

    @Test
    void aPredefinedNameIsBackWhenTheFileNoLongerDeclaresIt() throws IOException {
        Files.writeString(
                file,
                "import org.apache.zookeeper.*;\nZooKeeper zk;\nString given(String name) { return \"\"; }\n" + PUT
                        + READ);
        assertThat(type("read(\"/\")")).contains("NullPointerException");

        Files.writeString(file, PUT + READ);
        assertThat(type("put(given(\"app\"), \"hi\")\nread(given(\"app\"))\n/check"))
                .contains("==> \"hi\"", "Solved");
    }

    @Test
    void aProgramWithTypesOverloadsAndForwardReferencesLoadsAgainAfterEachEdit() throws IOException {
        type("/goto tree\nint size(String other) { return 0; }\n/goto java-client");
        for (int version = 1; version <= 3; version++) {
            Files.writeString(file, """
                    int total() { return size(new Box(1)) + shelf.name.length(); }
                    record Box(int apples) {}
                    int size(Box box) { return box.apples(); }
                    int size(Box box, int times) { return times * box.apples(); }
                    class Shelf { String name = "x".repeat(%d); }
                    Shelf shelf = new Shelf();
                    """.formatted(version));
            assertThat(type("total()")).contains("==> " + (1 + version));
        }
        assertThat(type("/edit --starter\nint shelf = 7\n/vars\nshelf + 1")).contains("==> 8");
        assertThat(type(READ + "read(\"/\")\nshelf + 2")).contains("==> 9");
    }

    @Test
    void aPastedClassBodyJoinsTheFileAndIsHandedInAsItWasChecked() throws Exception {
        String fields = """
                private final Map<String, Written> history = new HashMap<>();
                var client = zk
                static final List<ACL> ACLS = new ArrayList<>();
                static { ACLS.addAll(ZooDefs.Ids.OPEN_ACL_UNSAFE); }
                int any;
                { any = -1; }
                """;
        String put = PUT.replace("try {", "this.history.put(path, new Written(text));\n    try {")
                .replace("zk.", "client.")
                .replace("-1", "any")
                .replace("ZooDefs.Ids.OPEN_ACL_UNSAFE", "ACLS");

        assertThat(type(fields + put + READ + "record Written(String text) {}"))
                .doesNotContain("Error", "however", "not written", "does not");
        assertThat(type("put(\"/mine\", \"a\")\nhistory")).contains("{/mine=Written[text=a]}");
        assertThat(type(READ.replace("return null", "return (String) null")))
                .containsOnlyOnce("fields have their initial values");
        assertThat(type("history.size() + any")).contains("==> -1").doesNotContain("initial values");
        assertThat(type("/check")).contains("Solved").doesNotContain("does not run");

        SubmittedProgram submission = SubmittedProgram.of(workbook.lesson().submission());
        assertThat(submission.program()).contains("\nstatic { ACLS", "\n{ any = -1; }");
        assertThat(submission.typed()).doesNotContain("ACLS", "any = -1");
    }

    @Test
    void aTrialLineRunsOnceInAnAttempt() throws IOException {
        String trial =
                "String made = zk.create(\"/once\", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);\n";
        Files.writeString(file, trial + PUT + READ);
        assertThat(type("made")).contains("\"/once\"");

        Files.writeString(file, trial + READ + PUT);

        assertThat(type("/check")).contains("Solved").doesNotContain("NodeExists");
        assertThat(workbook.openProgram().orElseThrow().marks(trial + READ + PUT))
                .extracting(each -> each.line())
                .containsExactly(1);

        Files.writeString(file, trial + READ + PUT.replace("-1", "0"));
        assertThat(type("/check")).contains("Line 1: String made", "made is not a field", "write private");
    }

    @Test
    void aDeletedFileIsNamedAndCanBeBroughtBack() throws IOException {
        Files.writeString(file, PUT + READ);
        type("read(\"/none\")");
        Files.delete(file);

        String shown = type("read(\"/none\")");

        assertThat(shown).containsOnlyOnce("java-client.jsh was deleted");
        type(shown.replaceFirst("(?s).*(/open\\s\\S+).*", "$1"));
        assertThat(file).hasContent(PUT + READ);
    }

    @Test
    void codeThatTheDiskRefusesIsCheckedAndWrittenLater() throws IOException {
        Path lock = folder.resolve("data/programs/.lock");
        Files.delete(lock);
        Files.createDirectory(lock);
        assertThat(type(PUT + READ + "/check")).contains("cannot be stored", "Solved");

        Files.delete(lock);
        workbook.close();
        assertThat(file).content().contains(PUT, READ);
    }

    @Test
    void watchChecksTheFileAtEachSave() throws Exception {
        CompletableFuture<InputResult> watching = CompletableFuture.supplyAsync(() -> dialogue.submit("/watch"));
        await(file.toString());
        AtomicFiles.write(file, PUT + "}");
        await("java-client.jsh:8");
        AtomicFiles.write(file, PUT + READ);
        await("Solved");
        assertThat(Eventually.holds(Duration.ofMinutes(2), () -> {
                    dialogue.interrupt();
                    return watching.isDone();
                }))
                .isTrue();
    }

    /** Types the command that the last announcement names. */
    private void undo(String shown) {
        assertThat(shown).contains("To undo: ");
        type(shown.replaceFirst("(?s).*To undo: ([^\n]*).*", "$1"));
    }

    @Test
    void inAnyOrderOfMistakesTheFileChangesOnlyAsAnnounced() throws IOException {
        String right =
                "// mine\nint any = -1, other = 0;\nList<String> none = List.of();\n" + PUT.replace("-1", "any") + READ;
        Files.writeString(file, right);
        List<String> rejected = List.of(
                "int twice(int x) { return x * 2 }",
                "String read(String path);",
                "void put(String, String text) {}",
                "class Mine { String read(String path) { return 1; } }",
                "int any = \"text\"");
        List<String> breaking = List.of(
                "import java.awt.*;",
                "String any = \"hello\"",
                "String read(String path) { return later(); }",
                "/drop any");
        List<String> harmless = List.of("/drop other", "String read(int other) { return null; }", "/edit --starter");
        List<String> all = new ArrayList<>(
                Stream.of(rejected, breaking, harmless).flatMap(List::stream).toList());
        Collections.shuffle(all, new Random(1));

        for (String input : all) {
            String shown = type(input);
            assertThat(shown.contains("does not compile now")).as(shown).isEqualTo(breaking.contains(input));
            if (rejected.contains(input)) {
                assertThat(shown).contains("was not written to");
            } else {
                undo(shown);
            }
            assertThat(Files.readString(file)).as(shown).isEqualToIgnoringNewLines(right);
            assertThat(type("read(\"/none\") + any")).as(shown).contains("null-1");
        }
        rejected.forEach(this::type);
        assertThat(type("/check")).contains("Solved");
    }

    @Test
    void aStatementThatTheCheckDoesNotRunIsNamedWhereverItIsSeen() throws Exception {
        String warning = "The check does not run this code";
        Files.writeString(file, "int any;\nany = -1;\n" + PUT.replace("-1", "any") + READ + "any = 5;\n");
        Files.writeString(SavedText.recoveryFile(file), "// unsaved");
        assertThat(type("/open java-client.jsh")).containsOnlyOnce(warning).contains("Line 17: any = 5;");
        assertThat(type("any=7")).contains(warning, "At the prompt: any=7").doesNotContain("Line 17");

        assertThat(type("/check"))
                .containsOnlyOnce(warning)
                .containsSubsequence(warning, "Line 17", "directly above", "any=7", "Solved", "was not saved");
        assertThat(workbook.lesson().submission())
                .contains("\nany = -1;\n", "// left out: any = 5;", "// left out: any=7", "// /check: passed");

        restart();
        assertThat(workbook.navigator().resume().plainText())
                .contains("was not saved")
                .doesNotContain("/restore");
    }

    @Test
    void aTypedVariableJoinsTheFileInItsEncodingAndOneOverloadCanBeDropped() throws IOException {
        type("int any = -1");
        Files.writeString(
                file, ("// café\n" + PUT.replace("-1", "any") + READ).replace("\n", "\r\n"), StandardCharsets.UTF_16);

        assertThat(type("/open java-client.jsh")).contains("Added any");
        assertThat(type("int read(int n) { return n; }")).contains("still has read(String)");
        assertThat(type("/drop read")).contains("read(String), read(int)").doesNotContain("Removed");
        assertThat(type("/drop read(int n)\nread(\"/none\")")).contains("Removed read(int)", "==> null");
        assertThat(file).content(StandardCharsets.UTF_16).contains("int any = -1;\r\n", "// café\r\n");
    }

    @Test
    void theCommandsAfterACtrlCStillRunBeforeTheCheck() throws Exception {
        Files.writeString(
                file,
                PUT + READ + "{ System.out.println(\"blocks\"); new CountDownLatch(1).await(); }\nzk create /later\n");
        CompletableFuture<String> first = CompletableFuture.supplyAsync(() -> type("/check"));
        await("blocks");
        dialogue.interrupt();

        assertThat(first.get()).doesNotContain("/later");
        assertThat(type("/check")).containsSubsequence("Created /later", "Solved");
    }

    private void await(String text) throws InterruptedException {
        Eventually.holds(Duration.ofMinutes(2), () -> screen.text().contains(text));
        assertThat(screen.text()).contains(text);
    }

    @Test
    void aVariableThatIsTypedAgainOrDroppedTakesItsSetUpWithIt() throws IOException {
        Files.writeString(file, "int any;\nany = 5;\n" + PUT.replace("-1", "any") + READ);

        assertThat(type("int any")).contains("removed its earlier set-up");
        assertThat(type("any--")).contains("Added the set-up of any");
        assertThat(file).content().startsWith("int any;\nany--;\nvoid put");
        assertThat(type("/check")).contains("Solved").doesNotContain("does not run");
        type("/drop any");
        assertThat(file).content().startsWith("void put");
    }

    @Test
    void aVariableThatIsTypedAgainLeavesTheSetUpOfAnother() throws IOException {
        String setUp = "int any;\nint tries;\nvoid init() { any = -1; tries = 3; }\ninit();\ntries++;\n";
        Files.writeString(file, setUp + PUT.replace("-1", "tries > 0 ? any : 0") + READ);

        assertThat(type("int tries = 5;")).contains("only \"init();\" stays");
        assertThat(file).content().contains("int tries = 5;", "\ninit();").doesNotContain("tries++");
        assertThat(type("/check")).contains("Solved");
    }

    @Test
    void aTypedStatementStaysSetUpWhenOneOfItsVariablesIsTypedAgain() {
        Stream.of("int any;", "int tries;", "if (any == 0) { any = -1; tries = 3; }", "int tries = 5;")
                .forEach(this::type);
        type(PUT.replace("-1", "tries > 0 ? any : 0") + READ);

        assertThat(type("/check")).contains("Solved");
    }

    @Test
    void aPastedScriptKeepsATypedImportThatItNeeds() {
        type("import java.text.ParsePosition;");
        type("var any = new ParsePosition(0);\nany.setIndex(-1);\n" + PUT.replace("-1", "any.getIndex()") + READ);

        assertThat(file)
                .content()
                .containsSubsequence("import java.text.ParsePosition;", "any.setIndex(-1);", "void put");
        assertThat(type("/check")).contains("Solved");
    }

    @Test
    void aFirstValueThatIsTypedAfterTheMethodsIsSetUp() {
        type("int[] any");
        type(PUT.replace("-1", "any[0]") + READ);
        type("any = new int[1]");
        type("any[0] = -1");

        assertThat(type("/check")).contains("Solved").doesNotContain("does not run");
    }

    @Test
    void settingsThatAreTypedAfterTheMethodsCountUntilTheseAreCalled() {
        type("var props = new Properties()");
        type(PUT.replace("-1", "(int) props.get(0)") + READ);

        assertThat(type("props.put(0, -1)")).contains("Added the set-up of props");
        type("read(\"/none\")");
        assertThat(type("props.put(0, 5)")).contains("does not run");
        assertThat(type("/check")).contains("Solved");
    }

    @Test
    void aVariableCanBeSetUpWhileAMethodWaitsForAnother() {
        type(PUT.replace("-1", "cells[0] + more") + READ);
        List.of("int[] cells = {0}", "cells[0] = 1", "int more = -2 * cells[0]").forEach(this::type);

        assertThat(type("/check")).contains("Solved").doesNotContain("does not run");
    }
}
