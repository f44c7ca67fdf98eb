package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.labs.kit.Project;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.Book;
import quorumbook.repl.page.Conversation;
import quorumbook.repl.workbook.LinesToTry;

/**
 * Runs the section "Try your program" of each lesson. A paragraph promises the code spans after its "should", as output of the lines below
 * it. {@code -Dlessons=PATTERN} chooses among the lessons.
 */
class LinesToTryIT extends AtThePrompt {
    private static final Pattern CODE_SPAN = Pattern.compile("`([^`]+)`");
    private static final Pattern FENCE = Pattern.compile("(?s)```.*?```");
    private static final String TOO_NOISY = "the machine is too noisy";
    private static final String FOLLOW = "follow(given(\"price\")) &";

    static Stream<String> tasks() {
        Book book = Book.in(HOME);
        return book.syllabus().lessons().stream()
                .filter(id -> book.asksForProgram(id)
                        && book.lab(id).flatMap(Project::containing).isEmpty())
                .map(LessonId::toString)
                .filter(Pattern.compile(System.getProperty("lessons", "")).asPredicate());
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"zookeeper/one-shot-watches", "kafka/first-client"})
    void theModelAnswerReactsAsPromised(String lesson) throws Exception {
        type("/goto " + lesson);
        tryModelAnswer(lesson, 1);
    }

    @ParameterizedTest
    @MethodSource("tasks")
    void tryingTheStarterDoesNoHarmAndTryingCanBeRepeated(String lesson) throws Exception {
        type("/goto " + lesson);
        for (String input : lines().inputs()) {
            type(input);
            // Most starters throw at once, and the others go on until a later line stops them.
            Eventually.holds(
                    Duration.ofSeconds(5),
                    () -> workbook.session()
                            .interpreters()
                            .tools()
                            .jobs()
                            .running()
                            .isEmpty());
        }

        assertThat(workbook.openProgram().orElseThrow().hasOwnCode())
                .as(screen.text())
                .isFalse();
        tryModelAnswer(lesson, 2);
    }

    private void tryModelAnswer(String lesson, int times) throws Exception {
        type("/open " + HOME.resolve("answers/" + lesson + "/answer.jsh"));
        String handIn = workbook.lesson().submission();
        String[] paragraphs = FENCE.split(lines().markdown(), -1);
        List<String> inputs = lines().inputs();
        for (int step = 0; step < times * inputs.size(); step++) {
            String promise = paragraphs[step % inputs.size()].replaceFirst("(?s).*?(should|$)", "");
            int start = screen.text().length();
            assertThat(dialogue.submitAll(inputs.get(step % inputs.size())))
                    .as(screen.text())
                    .isEqualTo(Conversation.Turn.DONE);
            for (MatchResult span : CODE_SPAN.matcher(promise).results().toList()) {
                await(start, span.group(1));
            }
        }
        Files.writeString(
                HOME.resolve("repl/workbook/target/tried-" + LessonId.of(lesson).name() + ".txt"), screen.text());
        assertThat(workbook.lesson().submission()).isEqualTo(handIn).doesNotContain("/try", "--topic try");
        String verdict = type("/check");
        assumeFalse(verdict.contains(TOO_NOISY), TOO_NOISY);
        assertThat(verdict).contains("Solved.");
    }

    @Test
    @Tag("ci")
    void aJobKeepsItsWatchersNamesItsErrorsAndEndsWithAnEdit() throws Exception {
        type("/goto one-shot-watches");
        Path file = workbook.openProgram().orElseThrow().file().path();
        assertThat(dialogue.isUnfinished(FOLLOW)).isFalse();
        assertThat(dialogue.isUnfinished("boolean both = \"\".isEmpty() &")).isTrue();
        assertThat(type("folow(\"/a\") &")).contains("cannot find symbol").doesNotContain("Job 1");

        AtomicFiles.write(file, "void follow(String path) {\n  path.charAt(99)\n}\n");
        assertThat(type(FOLLOW)).contains("';' expected").doesNotContain("Job 1");

        AtomicFiles.write(file, "void follow(String path) {\n  path.charAt(99);\n}\n");
        type(FOLLOW);
        await(0, "Job 1 has ended.");
        assertThat(screen.text()).containsPattern("\\[1].*IndexOutOfBounds").contains("one-shot-watches.jsh:2");

        String byCallback = Files.readString(HOME.resolve("answers/zookeeper/one-shot-watches/answer-by-callback.jsh"));
        AtomicFiles.write(file, byCallback);
        type(FOLLOW);
        await(0, "The call has returned.");
        type("zk set $price 7.25");
        await(0, "] reported: value 7.25");
        assertThat(type("/jobs")).contains("] follow(");

        AtomicFiles.write(file, byCallback + "int more;\n");
        await(0, "has ended, because you have edited your program.");
    }

    private LinesToTry lines() {
        return LinesToTry.of(workbook.lesson().content()).orElseThrow();
    }

    private String type(String text) {
        int start = screen.text().length();
        dialogue.submitAll(text);
        return screen.text().substring(start);
    }

    private void await(int start, String text) throws InterruptedException {
        Eventually.holds(Duration.ofMinutes(2), () -> screen.text().indexOf(text, start) >= 0);
        assertThat(screen.text().substring(start)).contains(text);
    }
}
