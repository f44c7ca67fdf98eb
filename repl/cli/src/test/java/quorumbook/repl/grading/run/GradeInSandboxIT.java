package quorumbook.repl.grading.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.repl.grading.format.VerdictTable;
import quorumbook.repl.testing.Checkout;

/** The program as a teacher starts it for strangers, who are graded side by side. */
@Tag("smoke")
class GradeInSandboxIT {
    private static final String ATTACKS = "src/test/resources/attacks";
    private static final String ANSWERS = "zookeeper/tree";

    @TempDir
    private Path folder;

    @BeforeAll
    static void needSandbox() {
        GradeProcess.assumeSandbox();
    }

    @Test
    void rightAnswersPassBesideHostileNeighbours() throws Exception {
        // In the order of their names one attacks while another is judged.
        learner("1-bombs", ATTACKS, "fork-bomb");
        learner("2-is-right", ANSWERS, "answer");
        learner("3-fills", ATTACKS, "heap-bomb");
        learner("4-is-right", ANSWERS, "answer-by-code");
        learner("5-floods", ATTACKS, "output-flood");
        learner("6-is-right", ANSWERS, "answer");
        learner("7-burns", ATTACKS, "busy-thread-bomb");
        learner("8-is-right", ANSWERS, "answer-by-code");

        GradeProcess grading = GradeProcess.start(
                folder,
                "grade",
                handedIn().toString(),
                "--exercise",
                "tree",
                "--answer=verdict=stands",
                "--jobs",
                "2",
                "--out",
                folder.resolve("out").toString());

        assertThat(grading.exitCode()).as(grading.said()).isZero();
        assertThat(Files.readAllLines(folder.resolve("out").resolve(VerdictTable.FILE)))
                .extracting(row -> row.replaceFirst(",[^,]*$", ""))
                .containsExactly(
                        "learner,exercise,verdict",
                        "1-bombs,zookeeper/tree,fail",
                        "2-is-right,zookeeper/tree,pass",
                        "3-fills,zookeeper/tree,fail",
                        "4-is-right,zookeeper/tree,pass",
                        "5-floods,zookeeper/tree,fail",
                        "6-is-right,zookeeper/tree,pass",
                        "7-burns,zookeeper/tree,fail",
                        "8-is-right,zookeeper/tree,pass");
    }

    private Path handedIn() {
        return folder.resolve("handed in");
    }

    private void learner(String name, String from, String submission) throws IOException {
        Path place = handedIn().resolve(name).resolve("zookeeper/tree.jsh");
        Files.createDirectories(place.getParent());
        Files.copy(Checkout.HOME.resolve("answers").resolve(from).resolve(submission + ".jsh"), place);
    }
}
