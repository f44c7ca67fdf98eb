package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import quorumbook.repl.attempt.Fact;

/** The {@code /save} of commit eceff7ce wrote this experiment. Never regenerate it: users have such files. */
class ReleasedExperimentTest {
    private static final Path HOME = Path.of(System.getProperty("quorumbook.home"));
    private static final Path FILE = HOME.resolve("repl/cli/src/test/resources/released/eceff7ce/experiment.jsh");

    @Test
    void itHasItsClusterItsLinesItsJobAndTheLineThatMayFail() {
        ExperimentFile experiment = ExperimentFile.find(FILE.toString(), HOME).orElseThrow();

        assertThat(experiment.cluster().describe()).isEqualTo("one ZooKeeper server");
        assertThat(experiment.steps())
                .extracting(step -> step.line() + " " + step.input().text())
                .containsExactly(
                        "2 zk create /order paid",
                        "4 zk get /missing",
                        "5 /open Reader.jsh",
                        "9 /await job 1 \"The order is paid\"",
                        "10 zk set /order shipped");
        assertThat(experiment.steps())
                .filteredOn(step -> step.input().has(Fact.Failed.class))
                .extracting(ExperimentFile.Step::line)
                .containsExactly(4);
        assertThat(experiment.steps().get(2).job().orElseThrow())
                .containsExactly(
                        "String text = new String(zk.getData(\"/order\", false, null), StandardCharsets.UTF_8);",
                        "System.out.println(\"The order is \" + text);");
    }
}
