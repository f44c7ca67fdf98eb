package quorumbook.repl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import quorumbook.repl.grading.run.GradingProgress;

class GradeProgressTest {
    private static final int COLUMNS = 80;

    @Test
    void anOrdinaryTerminalShowsWhoIsJudgedAndTheTimeLeftAlsoOfAClassThatIsGoneOnWith() {
        GradingProgress progress = new GradingProgress(
                3900, 1200, 230, List.of("ada-lovelace tree", "grace-hopper lock"), Duration.ofMinutes(20));

        assertThat(GradeProgress.line(progress).substring(0, COLUMNS - 1))
                .startsWith("[####--------] 1430 of 3900, 12 a minute, 214 min left  ada-lovelace tree");
    }
}
