package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.page.Suggestion;
import quorumbook.repl.page.look.DisplayMode;
import quorumbook.repl.page.look.PageWriter;
import quorumbook.repl.page.look.Row;

class LessonsCommandTest extends AtThePrompt {
    private List<String> at80Columns(String command) {
        assertThat(dialogue.submit(command)).isEqualTo(InputResult.DONE);
        return new PageWriter(DisplayMode.plain())
                .rows(screen.pages().get(screen.pages().size() - 1), 80).stream()
                        .map(Row::text)
                        .toList();
    }

    @Test
    void lessonsAreListedByChapterWithDifficultyAndMinutes() {
        assertThat(String.join("\n", at80Columns("/lessons")))
                .startsWith("Welcome: Before you begin\nopened ")
                .contains("\n\nZooKeeper: The tree\n")
                .containsPattern("\n\nKafka: Durability\nnew +acks +What an ack means +medium +30 min +\\*\n")
                .contains("You are in welcome/first-steps. /goto NAME opens a lesson.");
    }

    @Test
    void eachLessonTakesOneRowAt80ColumnsAndAllChaptersLineUp() {
        List<String> rows = at80Columns("/lessons");
        List<String> lessons = rows.stream()
                .map(row -> row.replaceFirst(" +\\*$", ""))
                .filter(row -> row.endsWith(" min"))
                .toList();

        assertThat(rows)
                .as("a wrapped title; shorten it, or the longest name of a lesson")
                .noneMatch(row -> row.startsWith(" "));
        assertThat(lessons)
                .as("give every lesson a difficulty and minutes in lessons/syllabus.yaml")
                .hasSameSizeAs(workbook.content().syllabus().lessons())
                .allMatch(row -> row.matches(".* (easy|medium|hard) +\\d+ min"));
        assertThat(lessons.stream().map(row -> row.replaceFirst("\\d+ min$", "").length()))
                .containsOnly(lessons.get(0).replaceFirst("\\d+ min$", "").length());
    }

    @Test
    void theNameOfATrackListsOnlyThatTrack() {
        assertThat(at80Columns("/lessons kafka"))
                .contains("Kafka: First steps")
                .noneMatch(row -> row.startsWith("ZooKeeper"));
        assertThat(dialogue.complete("/lessons z", 10))
                .extracting(Suggestion::text)
                .containsExactly("zookeeper");
    }

    @Test
    void anUnknownTrackGetsTheNamesOfTheTracks() {
        assertThat(dialogue.submit("/lessons kafak")).isEqualTo(InputResult.FAILED);
        assertThat(screen.text())
                .contains("There is no track 'kafak'. The tracks are welcome, zookeeper, kafka, closing.");
    }
}
