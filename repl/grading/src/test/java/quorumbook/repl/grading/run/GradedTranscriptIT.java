package quorumbook.repl.grading.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.RuntimeChoice;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.file.Places;
import quorumbook.repl.page.look.GoldenText;
import quorumbook.repl.runtime.AppContext;

/** What a teacher reads of a run. Release 8234cac7 prints the same transcript. */
@Tag("smoke")
class GradedTranscriptIT {
    private static final Path HOME = Path.of(System.getProperty("quorumbook.home"));

    @Test
    void badInputIsTheLearnersAndDoesNotEndTheRun(@TempDir Path folder) throws Exception {
        String submission = "zk create /a b\nget /a\n/goto lock\n/chekc\n/kill\n/start zk9\nzk get /none\n6 * 7\n";
        try (AppContext app = AppContext.begin(new Places(HOME, folder, folder), RuntimeChoice.PROCESSES);
                Runner runner = SubmissionRunner.withoutSandbox(app, CourseContent.in(HOME))) {
            RunEvidence evidence = runner.runOnce(LessonId.of("zookeeper/tree"), submission, 1);

            assertThat(evidence.report().outcome()).isEqualTo(Verdict.Outcome.FAIL);
            assertThat(evidence.failed()).containsOnlyKeys(3, 4, 5, 6, 7);
            // The status poller adds this line if its first poll came before the server was ready.
            GoldenText.check(
                    "/quorumbook/repl/grading/run/transcript.txt",
                    evidence.transcript().replace("zk1 now serves\n", ""));
        }
    }
}
