package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.workbook.Workbook;

/** The first lesson, with servers whose start hangs until the test lets it fail. */
class WelcomeServersTest extends AtThePrompt {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final AtomicInteger starts = new AtomicInteger();
    private final Semaphore failure = new Semaphore(0);

    @BeforeEach
    void replaceTheServers() {
        workbook.close();
        workbook = new Workbook(app, workbook.content(), screen, Optional.empty(), () -> 1, () -> {
            starts.incrementAndGet();
            failure.acquireUninterruptibly();
            throw new ClusterException("No servers.");
        });
        dialogue = new PromptConversation(workbook);
    }

    @AfterEach
    void endTheStart() {
        failure.release();
    }

    @Test
    void aScriptStartsThemOnlyWhenItUsesThem() {
        failure.release();
        workbook.navigator().resume();

        assertThat(dialogue.submitAll("1 + 1\n/next\n/help\n/vars")).isEqualTo(InputResult.DONE);
        assertThat(starts).hasValue(0);
        assertThat(dialogue.submit("zk.getState()")).isEqualTo(InputResult.FAILED);
        assertThat(starts).hasValue(1);
    }

    @Test
    void readingAndJavaWorkWhileTheyStartAndAfterTheyHaveFailed() throws InterruptedException {
        workbook.host().startWelcomeEarly();
        workbook.navigator().resume();
        assertThat(Eventually.holds(TIMEOUT, () -> starts.get() == 1)).isTrue();
        assertThat(dialogue.submitAll("1 + 1\n/next")).isEqualTo(InputResult.DONE);
        assertThat(dialogue.suggestedInput()).contains("/kill leader");

        failure.release();

        assertThat(Eventually.holds(TIMEOUT, () -> screen.text().contains("You can read on without servers")))
                .isTrue();
        assertThat(dialogue.suggestedInput()).contains("/next");
        assertThat(dialogue.submit("6 * 7")).isEqualTo(InputResult.DONE);
    }
}
