package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.command.Command;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.page.CapturingScreen;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.workbook.Journal;
import quorumbook.repl.workbook.Workbook;

class CommandArgumentValidatorTest extends AtThePrompt {
    private final CapturingScreen attended = new CapturingScreen("no");

    private void open(String lesson, CapturingScreen on) {
        workbook.close();
        Journal journal = Journal.at(folder.resolve("progress.journal"));
        workbook = new Workbook(app, workbook.content(), on, Optional.of(journal), () -> 1, () -> {
            throw new ClusterException("These tests need no servers.");
        });
        dialogue = new PromptConversation(workbook);
        workbook.navigator().open(workbook.content().syllabus().find(lesson).orElseThrow());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /answer 1      | use /predict
            /answer mine   | nothing was done
            /answer tree   | /goto tree
            /reset zk1     | /restart zk1
            /reset all     | /search start over
            /check acl     | /goto acl
            /submit --clas | /submit [FOLDER
            /goto watches  | /goto one-shot-watches
            """)
    void otherWordsGetTheLikelyIntentionAndChangeNothing(String line, String advice) {
        open("first-watch", attended);
        AttemptSession before = workbook.session();

        assertThat(dialogue.submitAll(line)).isEqualTo(InputResult.FAILED);

        assertThat(attended.text()).contains(advice);
        assertThat(workbook.session()).isSameAs(before);
        assertThat(workbook.progressSummary().hasOpenedAnswer("zookeeper/first-watch"))
                .isFalse();
    }

    @Test
    void everyCommandShowsItsHelpAndTakesWhatItsCompletionOffers() {
        open("scheduler-fencing", attended);
        AttemptSession before = workbook.session();
        try (PromptCommands commands = new PromptCommands(workbook, dialogue)) {
            for (Command command : Command.values()) {
                assertThat(dialogue.submitAll("/" + command.word() + " --help")).isEqualTo(InputResult.DONE);
                assertThat(attended.text()).contains(command.description());
                assertThat(commands.choices(command, new CommandArguments("")))
                        .allSatisfy(word -> assertThat(
                                        CommandArgumentValidator.refusal(command, new CommandArguments(word), workbook))
                                .isEmpty());
            }
        }
        assertThat(workbook.session()).isSameAs(before);
    }

    @Test
    void theOpenExerciseMayBeNamed() {
        open("tree", attended);
        assertThat(dialogue.submitAll("/answer tree")).isEqualTo(InputResult.DONE);
    }

    @Test
    void aScriptMayHaveSurplusWords() {
        assertThat(dialogue.submit("/progress so far")).isEqualTo(InputResult.DONE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            later-election | /start 4,zk5, 9   | /start zk4 zk5 9
            later-election | /config 4 a=1,2   | /config zk4 a=1,2
            acks           | /predict acks-1 Y | /predict acks-1 yes
            first-watch    | /predict 1 n      | /predict 1 n
            """)
    void shortFormsAreWrittenOut(String lesson, String typed, String saved) {
        open(lesson, screen);
        assertThat(Shorthand.expand(
                        Command.ofInput(typed).orElseThrow(), new CommandArguments(typed), workbook.session()))
                .isEqualTo(saved);
    }

    @Test
    void theSearchSaysHowToStartOver() {
        dialogue.submit("/search start the course again");
        assertThat(screen.text()).contains("rename the data folder");
    }

    @Test
    void aStoredSolutionCountsAlthoughTheJournalIsFromAnotherComputer() throws IOException {
        Files.writeString(
                Files.createDirectories(folder.resolve("solutions/zookeeper")).resolve("acl.jsh"), "zk ls /\n");
        open("tree", screen);

        assertThat(workbook.progressSummary().isSolved(LessonId.of("zookeeper/acl")))
                .isTrue();
        assertThat(dialogue.submit("/compare acl")).isEqualTo(InputResult.DONE);
    }
}
