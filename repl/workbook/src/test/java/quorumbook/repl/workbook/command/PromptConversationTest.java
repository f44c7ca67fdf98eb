package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.labs.await.Eventually;
import quorumbook.repl.attempt.command.Command;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.attempt.command.InputDispatcher;
import quorumbook.repl.input.Language;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Suggestion;
import quorumbook.repl.page.look.DisplayMode;
import quorumbook.repl.page.look.PageWriter;
import quorumbook.repl.page.look.Row;

/** The first lesson starts no servers unasked: what each line means can be shown there. */
class PromptConversationTest extends AtThePrompt {
    @ParameterizedTest
    @CsvSource({
        "/check, COMMAND",
        "/, COMMAND",
        "// a comment, JAVA",
        "/* another */, JAVA",
        "zk ls /, ZK",
        "zk, JAVA",
        "zk.getState(), JAVA",
        "zk = null, JAVA",
        "zk instanceof Object, JAVA",
        "kafka-topics --list, KAFKA",
        "kafka-topics, KAFKA",
        "bin/kafka-topics.sh --list, KAFKA",
        "kafka - 1, JAVA",
        "int zk2 = 5, JAVA"
    })
    void eachLineHasItsLanguage(String line, Language language) {
        assertThat(Language.of(line)).isEqualTo(language);
    }

    @Test
    void aFileFromAnEditorOnWindowsHoldsTheSameInputs() {
        assertThat(dialogue.inputs("\uFEFFzk create /a\r\nint a =\r\n1;\r\n"))
                .containsExactly("zk create /a", "int a =\n1;");
    }

    @Test
    void theMainOfAJavaProgramIsCalled() {
        String program = """
                import java.util.List;
                /** Builds it. */
                @SuppressWarnings("x")
                public final class Tree
                {
                    public static void main(String... args) throws Exception {}
                }
                class Node {}
                """;
        String call = "Tree.main(new String[0]);";

        assertThat(dialogue.inputs(program)).endsWith("class Node {}", call);
        assertThat(dialogue.inputs(program + "/check\n")).endsWith(call, "/check");
        assertThat(dialogue.inputs(program + call)).containsOnlyOnce(call);
        assertThat(dialogue.inputs(program.replace("Builds it.", "main() builds it.")))
                .endsWith(call);
        assertThat(dialogue.inputs(program + "int a = 1;")).doesNotContain(call);
        assertThat(dialogue.inputs("class Tree { void main(int n) {} }")).hasSize(1);
    }

    @Test
    void aTypoGetsTheNearestCommands() {
        assertThat(dialogue.submit("/chekc")).isEqualTo(InputResult.FAILED);
        assertThat(screen.text()).contains("There is no command '/chekc'. Did you mean /check");
    }

    @Test
    void aBeginningThatFitsTwiceListsThem() {
        dialogue.submit("/re");
        assertThat(screen.text()).contains("'/re' may be /reset, /retry");
    }

    @Test
    void aUniqueBeginningIsEnough() {
        assertThat(dialogue.submit("/lesso")).isEqualTo(InputResult.DONE);
        assertThat(screen.text()).contains("Welcome").contains("tree");
    }

    @Test
    void aLessonWithoutServersSaysSo() {
        dialogue.submit("/goto java-lambdas");
        assertThat(dialogue.submit("zk ls /")).isEqualTo(InputResult.FAILED);
        assertThat(screen.text()).contains("This lesson has no exercise and no servers. Type /next to continue");
    }

    @Test
    void anUnknownLessonGetsTheNearest() {
        dialogue.submit("/goto tre");
        assertThat(dialogue.prompt()).isEqualTo("tree> ");
        dialogue.submit("/goto tere");
        assertThat(screen.text()).contains("Try /goto tree.");
    }

    @Test
    void aNumberOfLinesThatIsNoneIsAnsweredWithASentence() {
        assertThat(dialogue.submit("/logs zk1 all")).isEqualTo(InputResult.FAILED);
        assertThat(screen.text()).contains("'all' is not a number of lines; /logs zk1 100 shows the last 100.");
    }

    @Test
    void everyCommandExplainsItself() {
        Stream.of(Command.values())
                .forEach(command ->
                        assertThat(dialogue.submit("/help " + command.word())).isEqualTo(InputResult.DONE));
    }

    @Test
    void tabKnowsCommandsAndLessons() {
        assertThat(dialogue.complete("/le", 3)).extracting(Suggestion::text).containsExactly("/lessons", "/leave");
        assertThat(dialogue.complete("/goto zookeeper/t", 17))
                .extracting(Suggestion::text)
                .containsExactly("zookeeper/tree");
    }

    @ParameterizedTest
    @CsvSource({
        "'/timeline ', --all --html",
        "'kafka-metadata-quorum ', add-controller describe remove-controller",
        "'kafka-metadata-quorum des', describe",
        "'kafka-metadata-quorum describe --st', --status",
        "'kafka-metadata-quorum describe ', ''",
        "'kafka-metadata-quorum --command-config ', ''",
        "'kafka-groups --l', --list"
    })
    void tabKnowsWhatCommandsAndToolsTake(String line, String offered) {
        assertThat(dialogue.complete(line, line.length()).stream().map(Suggestion::text))
                .containsExactlyElementsOf(new CommandArguments(offered).all());
    }

    @Test
    void javaShowsItsValue() {
        assertThat(dialogue.submit("1 + 1")).isEqualTo(InputResult.DONE);
        assertThat(screen.text()).contains("$1 ==> 2");
        assertThat(dialogue.isUnfinished("int f() {")).isTrue();
    }

    @Test
    void whatIsKnownOfACallFitsTheWindow() {
        Page known = dialogue.explain("\"a\".substring(", 14).orElseThrow();

        assertThat(new PageWriter(DisplayMode.plain()).rows(known, 30))
                .extracting(Row::text)
                .startsWith("String String.substring(int", "    beginIndex)");
    }

    @Test
    void aScriptRunsWhatItHolds() throws Exception {
        Path file = Files.writeString(
                folder.resolve("a.jsh"), "// a comment\n\nint twice(int x) {\n  return 2 * x;\n}\ntwice(21)\n");
        assertThat(dialogue.submit("/open " + file)).isEqualTo(InputResult.DONE);
        assertThat(screen.text()).contains("42");
        assertThat(dialogue.submit("/open nowhere.jsh")).isEqualTo(InputResult.FAILED);
        assertThat(screen.text()).contains("There is no file nowhere.jsh.");
    }

    @Test
    void ctrlCStopsAScriptAndNotOnlyOneOfItsLines() throws Exception {
        Path file = Files.writeString(
                folder.resolve("a.jsh"), "{ System.out.println(\"asleep\"); Thread.sleep(600_000); }\n6 * 7\n");
        CompletableFuture<InputResult> running = CompletableFuture.supplyAsync(() -> dialogue.submit("/open " + file));
        assertThat(Eventually.holds(Duration.ofMinutes(1), () -> screen.text().contains("asleep")))
                .isTrue();

        dialogue.interrupt();

        assertThat(running.get(1, TimeUnit.MINUTES)).isEqualTo(InputResult.FAILED);
        assertThat(screen.text()).contains("The lines after that were not run.").doesNotContain("==> 42");
        assertThat(dialogue.submit("/open " + Files.writeString(file, "6 * 7\n")))
                .isEqualTo(InputResult.DONE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/goto tree",
                "/next",
                "/save mine.jsh",
                "/submit",
                "/open mine.jsh",
                "/reset",
                "/answer",
                "/watch f",
                "/got tree"
            })
    void aSubmissionNeitherTurnsToAnotherExerciseNorTouchesFiles(String line) {
        InputDispatcher submission = InputDispatcher.forSubmission(workbook.session());
        String before = dialogue.prompt();

        assertThat(submission.submit(line)).isEqualTo(InputResult.FAILED);
        assertThat(screen.text()).contains("is not allowed in a submission. It may use");
        assertThat(dialogue.prompt()).isEqualTo(before);
    }

    @Test
    void exitLeaves() {
        assertThat(dialogue.submit("/exit")).isEqualTo(InputResult.LEAVE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            java -cp "libs/*":. lab.Candidate a | /open Candidate.java a
            jps -l                              | /cluster
            """)
    void theJdksCommandsNameOurs(String line, String advice) {
        dialogue.submit(line);
        assertThat(screen.text()).contains(advice);
    }

    @Test
    void aMissingLibraryIsNamedAlthoughItsUseIsReportedFirst() throws IOException {
        String source = "import org.apache.log4j.*;\npublic class Old { static Logger log; }\n";
        dialogue.submit("/open " + Files.writeString(folder.resolve("Old.java"), source));
        assertThat(screen.text()).contains("The libraries here are").doesNotContain("cannot find symbol");
    }
}
