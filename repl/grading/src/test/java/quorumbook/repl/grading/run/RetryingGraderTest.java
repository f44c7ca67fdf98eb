package quorumbook.repl.grading.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;
import quorumbook.lessons.LessonId;

class RetryingGraderTest {
    private static final GradingTask PAPER = GradingTask.of("ana", LessonId.of("zookeeper/tree"), "right", 7);

    private final Pretended pretended = new Pretended();
    private final Deque<Boolean> looks = new ArrayDeque<>(List.of(false, true));

    @Test
    void aSecondTryBeginsWhenServersCanBeHadAgain() throws Exception {
        try (RetryingGrader grader = grader()) {
            grader.runWithTimeout(PAPER, Runner.Servers.NEW);
        }
        assertThat(looks).isEmpty();
        assertThat(pretended.examined).containsExactly("zookeeper/tree right fresh");
        assertThat(pretended.closed).isEqualTo(1);
    }

    @Test
    void aFirstTryWaitsForNothing() throws Exception {
        try (RetryingGrader grader = grader()) {
            grader.runWithTimeout(PAPER, Runner.Servers.REUSED);
        }
        assertThat(looks).hasSize(2);
    }

    @Test
    void aClosedGraderCreatesNoRunner() throws Exception {
        RetryingGrader grader = grader();
        grader.close();

        assertThat(grader.runWithTimeout(PAPER, Runner.Servers.REUSED))
                .isEqualTo(new RunResult.Crashed("Grading has been ended."));
        assertThat(pretended.hired).isZero();
    }

    private RetryingGrader grader() {
        pretended.serversCanStart = this::look;
        return new RetryingGrader(GradingTest.RESULTS, pretended::hire, Duration.ofMinutes(1), () -> false);
    }

    private boolean look() {
        assertThat(pretended.examined).isEmpty();
        return looks.remove();
    }
}
