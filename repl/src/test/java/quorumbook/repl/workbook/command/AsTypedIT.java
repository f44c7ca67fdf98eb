package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import quorumbook.labs.await.Eventually;
import quorumbook.lessons.LessonId;
import quorumbook.repl.page.CapturingScreen;
import quorumbook.repl.page.Conversation.Turn;
import quorumbook.repl.workbook.Book;
import quorumbook.repl.workbook.Desk;
import quorumbook.repl.workbook.Languages;

/** What a person does without typing it: they look at the servers before they go on, and press Ctrl-C. */
class AsTypedIT extends AtADesk {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    void theSubmissionWaitsWhereThePersonDid() throws Exception {
        CapturingScreen attended = new CapturingScreen("an answer");
        try (Desk theirs = new Desk(
                Book.in(HOME),
                attended,
                Optional.empty(),
                () -> 1,
                program::clusters,
                Languages.of(program, attended))) {
            Dialogue typing = new Dialogue(theirs);
            theirs.open(LessonId.of("zookeeper/later-election"));
            typing.submit("/start zk1 zk2 zk3");
            assertThat(Eventually.holds(PATIENCE, theirs::isAtRest)).isTrue();
            typing.submit("/start zk4");
            typing.submit("/stop zk4");

            assertThat(Submission.text(theirs)).endsWith("""
                    /start zk1 zk2 zk3
                    /await
                    /start zk4
                    /stop zk4
                    /await
                    """);
        }
    }

    @Test
    void whatThePersonStoppedIsToBeStopped() throws Exception {
        desk.open(LessonId.of("zookeeper/later-election"));
        CompletableFuture<Turn> typing =
                CompletableFuture.supplyAsync(() -> dialogue.submit("while (true) System.out.println(\"on\");"));
        assertThat(Eventually.holds(PATIENCE, () -> screen.text().contains("on")))
                .isTrue();
        dialogue.interrupt();
        typing.join();

        assertThat(Submission.text(desk)).containsPattern("; // stopped after \\d+ s\n");
    }
}
