package quorumbook.repl.workbook.handin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import quorumbook.repl.attempt.Fact;
import quorumbook.repl.attempt.RecordedInput;

final class WaitsTest {
    /** @param lines those that begin with a star were typed when the servers had settled */
    private static List<String> handedIn(String... lines) {
        return Waits.insertInto(Stream.of(lines)
                        .map(line -> line.startsWith("*")
                                ? new RecordedInput(line.substring(1), new Fact.AfterSettling())
                                : new RecordedInput(line))
                        .toList())
                .stream()
                .map(RecordedInput::text)
                .toList();
    }

    @Test
    void whoeverSawTheServersSettleWaitsForItInTheSubmission() {
        assertThat(handedIn("/start zk1 zk2", "*/predict a 2", "*/start zk3", "*zk create /a", "*/kill zk1"))
                .containsExactly(
                        "/start zk1 zk2",
                        "/await",
                        "/predict a 2",
                        "/start zk3",
                        "/await",
                        "zk create /a",
                        "/await",
                        "/kill zk1",
                        "/await");
    }

    @Test
    void whoeverDidNotWaitDoesNotWaitInTheSubmission() {
        assertThat(handedIn("/kill zk1", "/predict a 2", "*/start zk3", "/sta zk1", "/await"))
                .containsExactly("/kill zk1", "/predict a 2", "/await", "/start zk3", "/sta zk1", "/await");
    }

    @Test
    void whereNobodyActsOnServersThereIsNothingToWaitFor() {
        assertThat(handedIn("zk create /a", "*1 + 1", "*/predict a 2"))
                .containsExactly("zk create /a", "1 + 1", "/predict a 2");
    }
}
