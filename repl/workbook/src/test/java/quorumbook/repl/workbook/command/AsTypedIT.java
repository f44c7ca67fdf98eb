package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import quorumbook.labs.await.Eventually;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.page.CapturingScreen;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.workbook.Workbook;

/** What a person does without typing it: they look at the servers before they go on, and press Ctrl-C. */
class AsTypedIT extends AtThePrompt {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    void theSubmissionWaitsWhereThePersonDid() throws Exception {
        CapturingScreen attended = new CapturingScreen("an answer");
        try (Workbook theirs = Workbook.inMemory(app, CourseContent.in(HOME), attended, () -> 1)) {
            PromptConversation typing = new PromptConversation(theirs);
            theirs.navigator().open(LessonId.of("zookeeper/later-election"));
            typing.submit("/start zk1 zk2 zk3");
            assertThat(Eventually.holds(PATIENCE, theirs.session()::hasClusterSettled))
                    .isTrue();
            typing.submit("/start zk4");
            typing.submit("/stop zk4");

            assertThat(theirs.lesson().submission()).endsWith("""
                    /start zk1 zk2 zk3
                    /await
                    /start zk4
                    /stop zk4
                    /await
                    """);
        }
    }

    /** Nobody attends this screen, so only the exercise's own observation can add a wait. */
    @Test
    void theSubmissionWaitsWhereTheExerciseSawTheReplicasInSync() throws Exception {
        workbook.navigator().open(LessonId.of("kafka/maintenance"));
        dialogue.submit("kafka-topics --list");
        dialogue.submit("/kill kafka1");
        dialogue.submit("/kill kafka2");

        assertThat(workbook.lesson().submission()).endsWith("""
                kafka-topics --list
                /await
                /kill kafka1
                /kill kafka2
                /await
                """);
    }

    @Test
    void whatThePersonStoppedIsToBeStopped() throws Exception {
        workbook.navigator().open(LessonId.of("zookeeper/later-election"));
        CompletableFuture<InputResult> typing =
                CompletableFuture.supplyAsync(() -> dialogue.submit("while (true) System.out.println(\"on\");"));
        assertThat(Eventually.holds(PATIENCE, () -> screen.text().contains("on")))
                .isTrue();
        dialogue.interrupt();
        typing.join();

        assertThat(workbook.lesson().submission()).containsPattern("; // Ctrl-C // stopped after \\d+ s\n");
    }
}
