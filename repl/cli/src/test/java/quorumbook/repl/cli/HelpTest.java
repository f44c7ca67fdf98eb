package quorumbook.repl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What the program says of itself, and each of its commands of itself. */
class HelpTest extends Listening {
    private static final Set<String> COMMANDS =
            Quorumbook.commandLine((choice, course) -> 0).getSubcommands().keySet();

    @Test
    void everyCommandExplainsItself() {
        assertThat(COMMANDS).contains("check", "doctor", "lab", "bench", "completion");
        for (String command : COMMANDS) {
            said.reset();
            assertThat(Quorumbook.run(new String[] {command, "--help"}, (choice, course) -> 1))
                    .isZero();
            assertThat(said()).startsWith("Usage: quorumbook " + command);
        }
    }

    @Test
    void helpListsEveryCommandAndEachHasExamplesThatParse() {
        assertThat(Quorumbook.run(new String[] {"help"}, (choice, course) -> 1)).isZero();
        for (String command : COMMANDS) {
            assertThat(said.toString(StandardCharsets.UTF_8)).contains("\n  " + command + "  ");
            assertThat(HelpPages.entries(command + ".examples"))
                    .hasSizeBetween(2, 3)
                    .allSatisfy(example -> assertThat(Quorumbook.commandLine((choice, course) -> 0)
                                    .parseArgs(example.split(" "))
                                    .unmatched())
                            .isEmpty());
        }
    }

    @Test
    void everyCommandTellsTheVersionsThatItWorksWith() {
        for (String command : COMMANDS) {
            said.reset();
            assertThat(Quorumbook.run(new String[] {command, "--version"}, (choice, course) -> 1))
                    .isZero();
            assertThat(said()).contains("Quorumbook", "ZooKeeper", "Kafka");
        }
    }
}
