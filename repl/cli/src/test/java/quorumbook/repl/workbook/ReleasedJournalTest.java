package quorumbook.repl.workbook;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import quorumbook.lessons.LessonId;

/** Commit 23eb7738 wrote this journal. Never regenerate it: users have such files. */
class ReleasedJournalTest {
    private static final Path JOURNAL = Path.of(
            System.getProperty("quorumbook.home"),
            "repl/cli/src/test/resources/released/23eb7738/data/progress.journal");

    @Test
    void aProgramThatDidNotCompileIsCountedApartFromItsChecks() throws IOException {
        ProgressSummary progressSummary = ProgressSummary.of(Journal.at(JOURNAL).read());

        assertThat(progressSummary.failedCompilations("zookeeper/sync")).isOne();
        assertThat(progressSummary.lesson("zookeeper/sync").orElseThrow().tries())
                .isOne();
        assertThat(progressSummary.isSolved(LessonId.of("zookeeper/sync"))).isTrue();
    }
}
