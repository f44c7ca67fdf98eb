package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.kit.Causes;
import quorumbook.labs.kit.Drill;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.Submission;
import quorumbook.repl.attempt.command.InputDispatcher;

class DrillIT extends AtThePrompt {
    private static final LessonId DRILL = LessonId.of("zookeeper/missing-server");

    private String outputOf(String text) {
        int before = screen.text().length();
        dialogue.submitAll(text);
        return screen.text().substring(before);
    }

    @Test
    void onlyEvidenceShowsTheCauseAndTheSavedRepairPassesOnOtherPorts() throws InterruptedException {
        workbook.navigator().open(DRILL);
        assertThat(outputOf("/check\n/vars\n/timeline --all\n/hint"))
                .contains("zk3 does not")
                .doesNotContain("wrong-id", "server.30", "configured", "What happened");
        assertThat(outputOf("/logs zk3 | grep Exception")).contains("My id 3 not in the peer list");
        assertThat(outputOf("/logs zk3").lines().findFirst().orElseThrow()).contains("ERROR");
        assertThat(outputOf("ls zk3").lines()).containsExactly("myid", "version-2/");
        assertThat(outputOf("ls -lR zk3")).contains(" 2  myid", "version-2/log.100000001");
        assertThat(outputOf("ls zk3/../zk1")).startsWith("Usage: ls");
        assertThat(outputOf("cat zk3/myid").lines()).containsExactly("3");
        assertThat(outputOf("cat zk3/version-2/log.100000001")).contains("zkTxnLogToolkit.sh zk3/version-2/");
        assertThat(outputOf("cat zk3/../zk1/myid")).startsWith("Cannot read");
        assertThat(outputOf("cat > '%1$s' <<END\none\ntwo\nEND\ncat '%1$s' | grep tw"
                                .formatted(folder.resolve("notes")))
                        .lines())
                .endsWith("two")
                .doesNotContain("one");
        assertThat(outputOf("/answer")).contains("--unset server.30");

        String copied =
                outputOf("/config zk1 | grep server.3").lines().findFirst().orElseThrow();
        assertThat(outputOf("/config zk3 --unset server.30 " + copied + "\n/start zk3\n/check"))
                .contains("What happened");

        String saved = workbook.lesson().submission();
        assertThat(saved).contains("server.3={zk3}:participant;{zk3.client}").doesNotContain("/config zk1", "cat ");
        Cluster first = workbook.session().attempt().cluster();
        workbook.navigator()
                .open(
                        DRILL,
                        Submission.answeredSeed(workbook.session().lab(), saved).orElseThrow(),
                        0);
        assertThat(workbook.session().attempt().cluster()).isNotSameAs(first);
        InputDispatcher.forSubmission(workbook.session()).submitAll(saved);
        assertThat(workbook.session().check().outcome()).isEqualTo(Verdict.Outcome.PASS);

        // The cause after this attempt's is the solved one.
        long solved = workbook.session().given().seed();
        workbook.navigator().open(DRILL, solved - 1, 0);
        dialogue.submit("/retry");
        Causes causes = ((Drill) workbook.session().lab()).causes();
        assertThat(causes.drawnBy(workbook.session().given().seed())).isEqualTo(causes.drawnBy(solved + 1));
    }
}
