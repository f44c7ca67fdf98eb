package quorumbook.repl.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import quorumbook.labs.cluster.Progress;

class BenchmarkSuiteTest {
    private record Measured(String name, Callable<Double> seconds) implements SpeedBenchmark {
        @Override
        public List<Figure> figures() {
            return List.of(new Figure(name, "a figure", Unit.SECONDS));
        }

        @Override
        public Map<String, Double> measureQuorumbook(Set<String> wanted) throws Exception {
            return Map.of(name, seconds.call());
        }
    }

    @Test
    void anInterruptedRunHasPrintedTheRowsThatWereMeasured() {
        StringBuilder printed = new StringBuilder();
        BenchmarkSuite suite =
                new BenchmarkSuite(List.of(new Measured("first", () -> 1.25), new Measured("second", () -> {
                    throw new InterruptedException();
                })));

        assertThatThrownBy(() -> suite.run(Set.of(), 1, Progress.silent(), page -> printed.append(page.plainText())))
                .isInstanceOf(InterruptedException.class);
        assertThat(printed).contains("first", "1.25 s").doesNotContain("second");
    }

    @Test
    void aRowHasTheMeasuredValuesAndNoGoal() throws InterruptedException {
        StringBuilder printed = new StringBuilder();

        new BenchmarkSuite(List.of(new Measured("first", () -> 1.25)))
                .run(Set.of(), 1, Progress.silent(), page -> printed.append(page.plainText()));

        assertThat(printed.toString().replaceAll(" +", " "))
                .contains("first a figure 1.25 s – –")
                .doesNotContain("goal");
    }
}
