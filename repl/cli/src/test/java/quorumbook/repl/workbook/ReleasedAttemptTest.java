package quorumbook.repl.workbook;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import quorumbook.lessons.LessonId;
import quorumbook.repl.cli.terminal.PlainScreen;

/** Commit a9e9ec1a wrote this data folder. Never regenerate it: users have such files. */
class ReleasedAttemptTest {
    private static final Path DATA =
            Path.of(System.getProperty("quorumbook.home"), "repl/cli/src/test/resources/released/a9e9ec1a/term/data");

    @Test
    void theUnfinishedAttemptIsOfferedAndTheSolvedOneIsNot() throws IOException {
        UnfinishedAttempts attempts =
                new UnfinishedAttempts(Optional.of(DATA.resolve("unfinished")), PlainScreen.ofStandardStreams());
        ProgressSummary progressSummary =
                ProgressSummary.of(Journal.at(DATA.resolve("progress.journal")).read());

        assertThat(attempts.of(LessonId.of("zookeeper/tree")).orElseThrow().lines())
                .containsExactly("zk create $root/$stock", "zk deleteall $root/$old");
        assertThat(attempts.of(LessonId.of("zookeeper/java-client"))).isEmpty();
        assertThat(progressSummary.lesson("zookeeper/java-client").orElseThrow().status())
                .isEqualTo(ProgressSummary.LessonStatus.PASSED);
    }
}
