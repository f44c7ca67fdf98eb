package quorumbook.repl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.cluster.Finding;
import quorumbook.labs.cluster.Finding.Level;
import quorumbook.labs.cluster.RuntimeChoice;
import quorumbook.repl.cli.terminal.PlainScreen;
import quorumbook.repl.file.Places;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.page.look.DisplayMode;
import quorumbook.repl.testing.Checkout;

class DoctorCliTest {
    @TempDir
    private Path folder = Path.of("");

    private Path impossible = Path.of("");

    @BeforeEach
    void aFolderThatCannotBeMade() throws IOException {
        impossible = Files.writeString(folder.resolve("file"), "").resolve("below");
    }

    @Test
    void labsCannotRunWithoutAStateFolder() {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(said, true, StandardCharsets.UTF_8);

        int code = DoctorCli.examine(
                new Places(folder, folder, impossible),
                RuntimeChoice.PROCESSES,
                new PlainScreen(DisplayMode.of(Map.of(), DisplayMode.Output.PIPE), stream, stream));

        assertThat(code).isEqualTo(4);
        assertThat(said.toString(StandardCharsets.UTF_8).replaceAll("\\s+", " "))
                .contains("set QUORUMBOOK_STATE to a folder that is.")
                .endsWith("No labs can run here until this is mended: state folder. ")
                .doesNotContain("Labs can run here");
    }

    @Test
    void findingsAndRemediesAreTranslated() {
        Translator chinese = Checkout.BOOK.languages().load("zh");

        assertThat(MachineChecks.examine(new Places(folder, folder, impossible)))
                .filteredOn(finding -> finding.level() != Finding.Level.GOOD)
                .isNotEmpty()
                .flatMap(finding -> List.of(finding.subject(), finding.found(), finding.remedy()))
                .allSatisfy(text -> assertThat(chinese.value(text)).containsPattern("\\p{IsHan}"));
    }

    @Test
    void labsRunWithoutADataFolder() {
        assertThat(bad(MachineChecks.examine(new Places(folder, impossible, folder))))
                .isEmpty();
        assertThat(bad(MachineChecks.examine(new Places(folder, folder, impossible))))
                .containsExactly("state folder");
    }

    @Test
    void whateverIsNotGoodHasARemedy() {
        assertThat(MachineChecks.examine(new Places(folder, impossible, impossible)))
                .filteredOn(finding -> finding.level() != Level.GOOD)
                .hasSizeGreaterThanOrEqualTo(2)
                .allSatisfy(finding -> assertThat(finding.remedy()).isNotBlank());
    }

    private static List<String> bad(List<Finding> findings) {
        return findings.stream()
                .filter(finding -> finding.level() == Level.BAD)
                .map(Finding::subject)
                .toList();
    }
}
