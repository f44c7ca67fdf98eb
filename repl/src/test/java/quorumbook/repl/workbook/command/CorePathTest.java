package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.repl.course.Book;
import quorumbook.repl.workbook.Journal;
import quorumbook.repl.workbook.Workbook;

class CorePathTest extends AtThePrompt {
    @BeforeEach
    void restart() {
        workbook.close();
        workbook = new Workbook(
                program,
                Book.in(HOME),
                screen,
                Optional.of(Journal.at(folder.resolve("progress.journal"))),
                () -> 1,
                () -> {
                    throw new ClusterException("Moving between lessons needs no servers.");
                });
        dialogue = new PromptConversation(workbook);
        workbook.navigator().resume();
    }

    private String lessonAfter(String... inputs) {
        Stream.of(inputs).forEach(dialogue::submit);
        return workbook.lesson().id().name();
    }

    private String lastPage() {
        return screen.pages().get(screen.pages().size() - 1).plainText();
    }

    @Test
    void movingOnAndBackLeavesOutTheOtherLessonsAlsoAfterARestart() {
        assertThat(lessonAfter("/core", "/goto node-kinds", "/skip")).isEqualTo("first-watch");
        restart();
        assertThat(lessonAfter("/back")).isEqualTo("node-kinds");
        assertThat(lessonAfter("/core off", "/skip")).isEqualTo("containers-and-ttl");
    }

    @Test
    void aLessonBesideThePathLeadsBackToIt() {
        assertThat(lessonAfter("/core", "/goto persistent-watches", "/skip")).isEqualTo("first-start");
        assertThat(lastPage()).doesNotContain("not opened yet");
    }

    @Test
    void theEndOfThePathSaysHowToContinue() {
        assertThat(lessonAfter("/core", "/goto unclean-election", "/skip")).isEqualTo("unclean-election");
        assertThat(lastPage()).contains("/core off");
    }

    @Test
    void theListMarksThePath() {
        dialogue.submit("/lessons");
        assertThat(lastPage().lines().filter(line -> line.strip().endsWith("*")))
                .hasSameSizeAs(workbook.book().syllabus().core())
                .anyMatch(line -> line.contains("node-kinds"));
    }

    @Test
    void aNewerLessonTakesNoAbbreviationOfAnOlderOne() {
        assertThat(lessonAfter("/goto tr")).isEqualTo("tree");
        assertThat(lessonAfter("/goto tra")).isEqualTo("transactions");
        assertThat(lessonAfter("/goto miss")).isEqualTo("missed-events");
    }
}
