package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.Submission;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.file.AnswerNote;
import quorumbook.repl.page.Conversation.InputResult;

/** Files of an attempt, none of whose lines has been run: no server is needed for what is written. */
class SubmitCommandTest extends AtThePrompt {
    @Test
    void anAttemptIsWrittenWhereGradersLookForIt() throws Exception {
        Path handedIn = folder.resolve("no/such/folder");
        type("zk create /a");

        assertThat(dialogue.submit("/submit " + handedIn)).isEqualTo(InputResult.DONE);

        assertThat(handedIn.resolve("zookeeper/tree.jsh"))
                .hasContent("// zookeeper/tree, answered for draw 1\n// /answer opened: no\nzk create /a\n");
        assertThat(screen.text())
                .contains("Wrote ", "hand in the folder " + handedIn, "zookeeper/tree has not passed /check")
                .doesNotContain("still passes");
    }

    @Test
    void theFileSaysThatTheAnswerWasOpenedAndKeepsItsHeader() throws Exception {
        type("zk create /a");
        assertThat(dialogue.submit("/answer")).isEqualTo(InputResult.DONE);

        dialogue.submit("/save " + folder.resolve("tree.jsh"));

        String written = Files.readString(folder.resolve("tree.jsh"));
        assertThat(AnswerNote.in(written)).isEqualTo(AnswerNote.OPENED);
        assertThat(Submission.answeredSeed(workbook.session().lab(), written)).hasValue(1);
    }

    @Test
    void theDrawThatQuestionsWereAnsweredForIsHandedIn() throws Exception {
        dialogue.submit("/goto node-kinds");
        workbook.session().recordInput("/predict after-delete 9");

        dialogue.submit("/submit " + folder);

        String written = Files.readString(folder.resolve("zookeeper/node-kinds.jsh"));
        assertThat(Submission.answeredSeed(workbook.session().lab(), written))
                .hasValue(workbook.session().given().seed());
        assertThat(written).endsWith("\n/predict after-delete 9\n");
    }

    @Test
    void whatWasTypedToAToolIsHandedInWithIt() {
        dialogue.submit("/goto topics-and-order");
        String ana = workbook.session().given().value("ana");
        workbook.session()
                .recordInput("kafka-console-producer --topic "
                        + workbook.session().given().value("topic"));
        workbook.session().typedLines().appendToolInput(List.of(ana + ":1", "another:1"));

        dialogue.submit("/submit " + folder);

        assertThat(folder.resolve("kafka/topics-and-order.jsh")).content().endsWith("""
                kafka-console-producer --topic ${topic} <<END
                ${ana}:1
                another:1
                END
                """);
    }

    @Test
    void filesThatAnEditorHasWrittenAreHandedInAsJavaThatWritesThem() throws Exception {
        dialogue.submit("/goto install");
        Path theirs = Path.of(workbook.session().attempt().given().value("folder"));
        try {
            Files.createDirectories(theirs.resolve("zk1/data/version-2"));
            Files.writeString(theirs.resolve("zk1/data/version-2/acceptedEpoch"), "1");
            Files.writeString(theirs.resolve("zk1/zoo.cfg"), "tickTime=400\r\ndataDir=" + theirs + "/zk1/data");

            dialogue.submit("/submit " + folder);

            String written = Files.readString(folder.resolve("zookeeper/install.jsh"));
            assertThat(written).endsWith("""
                    write("zk1/zoo.cfg",
                        "tickTime=400",
                        ("dataDir=" + given("folder") + "/zk1/data"));
                    """).doesNotContain("acceptedEpoch");
            assertThat(Submission.answeredSeed(workbook.session().lab(), written))
                    .hasValue(workbook.session().given().seed());
        } finally {
            workbook.session().attempt().clear();
        }
    }

    @Test
    void itIsSaidHowToSeeWhetherItPassesWithOtherValues() {
        type("zk create /a");
        dialogue.submit("/submit " + folder);
        dialogue.submit("/save \"" + folder.resolve("my answer.jsh") + "\"");

        assertThat(screen.text())
                .contains("quorumbook check zookeeper/tree " + folder.resolve("zookeeper/tree.jsh"))
                .contains("quorumbook check zookeeper/tree \"" + folder.resolve("my answer.jsh") + "\"");
        assertThat(folder.resolve("my answer.jsh")).exists();
    }

    @Test
    void anOlderSubmissionIsKeptAndTheSameOneIsNotKeptTwice() throws Exception {
        Path place = folder.resolve("zookeeper");
        type("zk create /a");
        dialogue.submit("/submit " + folder);
        dialogue.submit("/submit " + folder);
        assertThat(names(place)).containsExactly("tree.jsh");

        type("zk create /b");
        dialogue.submit("/submit --replace " + folder);
        type("zk create /c");
        dialogue.submit("/submit " + folder + " --replace");

        assertThat(screen.text()).contains("the older one is now tree.jsh.1.", "the older one is now tree.jsh.2.");
        assertThat(names(place)).containsExactly("tree.jsh", "tree.jsh.1", "tree.jsh.2");
        assertThat(place.resolve("tree.jsh.1"))
                .hasContent("// zookeeper/tree, answered for draw 1\n// /answer opened: no\nzk create /a\n");
        assertThat(place.resolve("tree.jsh")).content().endsWith("zk create /a\nzk create /b\nzk create /c\n");
    }

    @Test
    void whatHasPassedIsHandedInFromAnyLesson() throws Exception {
        workbook.solutions().save(LessonId.of("zookeeper/lock"), "// zookeeper/lock\nzk ls /\n");
        assertThat(dialogue.submit("/submit " + folder)).isEqualTo(InputResult.DONE);
        assertThat(folder.resolve("zookeeper/lock.jsh")).hasContent("// zookeeper/lock\nzk ls /\n");

        type("zk create /a");
        assertThat(dialogue.submit("/submit " + folder)).isEqualTo(InputResult.DONE);

        assertThat(names(folder.resolve("zookeeper"))).containsExactly("lock.jsh", "tree.jsh");
        assertThat(screen.text())
                .contains(
                        "Wrote " + folder.resolve("zookeeper/lock.jsh"),
                        "Wrote " + folder.resolve("zookeeper/tree.jsh"));
    }

    @Test
    void aProgramThatIsHandedInForAnotherExerciseIsGivenNoRival() throws Exception {
        workbook.solutions().save(LessonId.of("zookeeper/lock"), "// zookeeper/lock\nzk ls /\n");
        Files.createDirectories(folder.resolve("zookeeper"));
        Files.writeString(folder.resolve("zookeeper/lock.java"), "class Lock {}");
        type("zk create /a");

        dialogue.submit("/submit " + folder);

        assertThat(names(folder.resolve("zookeeper"))).containsExactly("lock.java", "tree.jsh");
    }

    @Test
    void whatWasDefinedInAnAttemptBeforeIsHandedInWithWhatRestsOnIt() throws Exception {
        dialogue.submit("/goto lock");
        workbook.session().evaluateJava("int two() { return 1; } Object door = new Object(); int sum = two(); two()");
        workbook.session().evaluateJava("int two() { return 2; }");
        workbook.session().evaluateJava("Object entrance() { return door; }");
        workbook.session().evaluateJava("int four() { return 2 * two(); }");
        workbook.session().recordInput("int four() { return 2 * two(); }");

        dialogue.submit("/submit " + folder);

        assertThat(folder.resolve("zookeeper/lock.jsh"))
                .content()
                .startsWith("// zookeeper/lock\n// /answer opened: no\n")
                .endsWith("""
                int two() { return 2; }

                Object entrance() { return door; }

                int four() { return 2 * two(); }

                //// used by the program
                Object door = new Object();
                """);
    }

    @Test
    void aLineThatIsTypedLaterDoesNotTakeThePlaceOfWhatHasPassed() throws Exception {
        workbook.solutions()
                .save(LessonId.of("zookeeper/tree"), "// zookeeper/tree, answered for draw 1\nzk create /a\n");
        type("zk ls /");

        dialogue.submit("/submit " + folder);

        assertThat(folder.resolve("zookeeper/tree.jsh"))
                .hasContent("// zookeeper/tree, answered for draw 1\nzk create /a\n");
        assertThat(screen.text()).contains("zookeeper/tree is written as it passed /check");
    }

    @Test
    void aProgramForTheSameExerciseIsToldOf() throws Exception {
        Files.createDirectories(folder.resolve("zookeeper"));
        Files.writeString(folder.resolve("zookeeper/tree.java"), "class Tree {}");
        type("zk create /a");

        dialogue.submit("/submit " + folder);

        assertThat(screen.text()).contains("tree.java is there as well. Hand in one of the two.");
    }

    @Test
    void whereNothingWasTypedNothingIsWritten() throws Exception {
        assertThat(dialogue.submit("/submit " + folder)).isEqualTo(InputResult.FAILED);
        assertThat(screen.text()).contains("This lesson has no exercise");

        dialogue.submit("/goto tree");
        assertThat(dialogue.submit("/submit " + folder)).isEqualTo(InputResult.FAILED);
        assertThat(screen.text()).contains("You have typed nothing in this attempt.");
        assertThat(folder.resolve("zookeeper")).doesNotExist();
    }

    @Test
    void aPlaceThatCannotBeWrittenIsNamedWithTheReason() throws Exception {
        Path file = Files.writeString(folder.resolve("file"), "kept");
        type("zk create /a");

        assertThat(dialogue.submit("/submit " + file)).isEqualTo(InputResult.FAILED);
        assertThat(screen.text()).contains("Cannot write " + file, "Name another folder.");
        assertThat(dialogue.submit("/save " + file.resolve("mine.jsh"))).isEqualTo(InputResult.FAILED);
        assertThat(screen.text()).contains("(" + file + " is a file, where a folder should be). Name another file.");
        assertThat(file).hasContent("kept");
    }

    @Test
    void savingMakesTheFoldersOfTheFile() {
        type("zk create /a");

        assertThat(dialogue.submit("/save " + folder.resolve("mine/zookeeper/tree.jsh")))
                .isEqualTo(InputResult.DONE);
        assertThat(folder.resolve("mine/zookeeper/tree.jsh")).content().contains("zk create /a");
    }

    @Test
    void aTildeIsTheHomeFolder() {
        assertThat(new CommandArguments("~/a b.jsh").path())
                .isEqualTo(Path.of(System.getProperty("user.home"), "a b.jsh"));
        assertThat(new CommandArguments("~").path()).isEqualTo(Path.of(System.getProperty("user.home")));
        assertThat(new CommandArguments("a~/b").path()).isEqualTo(Path.of("a~/b"));
    }

    @Test
    void onlySolvedWorkReplacesAnEarlierFileUnasked() throws Exception {
        Path place = Files.createDirectories(folder.resolve("zookeeper"));
        Path tree = Files.writeString(place.resolve("tree.jsh"), "earlier");
        Path lock = Files.writeString(place.resolve("lock.jsh"), "earlier");
        workbook.solutions().save(LessonId.of("zookeeper/lock"), "solved");
        type("zk ls /");

        assertThat(dialogue.submit("/submit " + folder)).isEqualTo(InputResult.FAILED);

        assertThat(tree).hasContent("earlier");
        assertThat(lock).hasContent("solved");
        assertThat(screen.text()).contains("/submit " + folder + " --replace").doesNotContain("as it passed");
    }

    private void type(String line) {
        if (!workbook.session().hasExercise()) {
            dialogue.submit("/goto tree");
        }
        workbook.session().recordInput(line);
    }

    private static List<String> names(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}
