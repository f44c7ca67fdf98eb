package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.page.CapturingScreen;
import quorumbook.repl.workbook.Journal;
import quorumbook.repl.workbook.Workbook;

/** What a person meets who mostly presses Enter. */
class FirstHourIT extends AtThePrompt {
    private CapturingScreen terminal = screen;

    private String restart() {
        workbook.close();
        terminal = new CapturingScreen("y");
        workbook = new Workbook(
                app,
                CourseContent.in(HOME),
                terminal,
                Optional.of(Journal.at(folder.resolve("data/journal"))),
                () -> 1,
                app::clusters);
        dialogue = new PromptConversation(workbook);
        return workbook.navigator().resume().plainText();
    }

    private String outputOf(String text) {
        int before = terminal.text().length();
        dialogue.submitAll(text);
        return terminal.text().substring(before);
    }

    @Test
    void onlyAnAnswerBeforeTheExperimentGetsATickAndASolvedAttemptStaysSolved() {
        restart();
        outputOf("/goto first-watch\nzk set $play green\n/next\n/next");
        assertThat(dialogue.suggestedInput()).contains("/predict two-sets ");
        assertThat(outputOf("1")).contains("Locked in").doesNotContain("not a prediction");
        outputOf("zk create $play/mine");
        assertThat(outputOf("/predict child-created none")).contains("not a prediction");
        outputOf("/predict child-deleted NodeDeleted\n/check");

        assertThat(outputOf("/answer\n"
                        + workbook.content().answer(workbook.lesson().id()).orElseThrow() + "\n/check"))
                .contains("✓ you predicted the events of two changes", "Solved.")
                .contains("~ right, but answered after the experiment: you predicted what a data watch")
                .contains("~ right, but answered after the experiment: you predicted what a child watch");
        assertThat(dialogue.suggestedInput()).contains("/next");
        assertThat(outputOf("zk ls /\n/goto first-steps\n/goto first-watch"))
                .doesNotContain("still running", "/restore");
    }

    @Test
    void resumingIsOneKeyAndAFewLines() {
        restart();
        outputOf("/goto tree\nzk create $root/half built");
        assertThat(outputOf("zk rm /a")).contains("Use zk delete");
        assertThat(dialogue.isUnfinished("exit?")).isFalse();
        assertThat(outputOf("1 +\n/cluster")).contains("were not run", "zk1");

        assertThat(restart().lines()).hasSize(2);
        assertThat(dialogue.suggestedInput()).contains("/restore");
        assertThat(outputOf("/restore"))
                .contains("have run again (2)", "1 of them failed")
                .doesNotContain("Created", "not found");
        assertThat(dialogue.suggestedInput()).get().isNotEqualTo("/restore");
        assertThat(outputOf("zk get $root/half")).contains("built");
        assertThat(outputOf("zk set $root/half $pearscount")).contains("no variable $pearscount", "$pearcount?");
    }

    @Test
    void theWatchOfAnExerciseEndsWithItsAttempt() {
        dialogue.submitAll("/goto node-kinds\nzk ls /");
        String watched = workbook.session().given().value("parent");
        assertThat(watchedPaths()).contains(watched);

        dialogue.submitAll("/goto tree\nzk ls /");
        assertThat(watchedPaths()).doesNotContain(watched);
    }

    private String watchedPaths() {
        int before = screen.text().length();
        dialogue.submitAll("zk wchp");
        return screen.text().substring(before);
    }
}
