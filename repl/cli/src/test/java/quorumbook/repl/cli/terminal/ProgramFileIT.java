package quorumbook.repl.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.cluster.Folders;
import quorumbook.labs.cluster.RuntimeChoice;

/** The ways in which a learner could lose a program's text, in a real terminal of 80 by 24. */
class ProgramFileIT {
    private static final String NOTE = "//   my   note";
    private static final String BROKEN = "int half = ;";

    @TempDir
    Path folder;

    private Path file;

    @BeforeEach
    void needTmux() {
        assumeTrue(Tmux.isInstalled(), "tmux is not installed");
        file = folder.resolve("data/programs/zookeeper/java-client.jsh");
    }

    @Test
    void commentsLayoutAndErrorsSurviveEverything() throws Exception {
        String written;
        try (Tmux tmux = start()) {
            run(tmux, "/goto java-client");
            assertThat(run(tmux, "/task")).contains("void put(String path, String text)", "java-client.jsh");
            see(tmux.enter("/edit"), "TODO");
            see(tmux.press("End", "Enter").enter(NOTE).type(BROKEN).press("C-s"), "Saved.");
            written = Files.readString(file);
            assertThat(written).contains(NOTE, BROKEN);
            see(
                    tmux.press("C-x"),
                    "java-client.jsh:"
                            + (written.lines()
                                            .takeWhile(line -> !line.contains(BROKEN))
                                            .count()
                                    + 1));
            for (String command : List.of("/reset", "/retry", "/goto first-steps", "/goto java-client")) {
                run(tmux, command);
            }
            assertThat(file).hasContent(written);

            // The editor opens at the error. Then the workbook crashes.
            see(tmux.enter("/edit"), "my   note");
            see(tmux, ": illegal start of expression");
            see(tmux.press("End").type(" // crash").press("C-s"), "Saved.");
            tmux.endBy(() -> tmux.process().destroyForcibly());
        }
        try (Tmux closed = start()) {
            see(closed.enter("/edit"), BROKEN + " // crash");
            see(closed.press("End").type(" closed").press("C-s"), "Saved.");
        }
        assertThat(file).hasContent(written.replace(BROKEN, BROKEN + " // crash closed"));

        try (Tmux first = start();
                Tmux second = start()) {
            run(first, "int fromFirst() { return 1; }");
            run(second, "int fromSecond() { return 2; }");
            run(first, "/edit --starter");
            first.endBy(() -> first.enter("/exit"));
            second.endBy(() -> second.enter("/exit"));
        }
        assertThat(file).content().contains("TODO").doesNotContain(NOTE);
        assertThat(file.resolveSibling("java-client.1.jsh"))
                .content()
                .contains(NOTE, BROKEN, "fromFirst", "fromSecond");
    }

    @Test
    void theDefinitionsOfRelease130AppearWholeAndRestoreUndoesNoEdit() throws Exception {
        Path released = Path.of(
                System.getProperty("quorumbook.home"), "repl/cli/src/test/resources/released/510487aa/program-data");
        Folders.copy(released, folder.resolve("data"));
        try (Tmux tmux = start()) {
            see(tmux.enter("/edit"), "TODO");
            see(tmux.press("C-x"), "did not change");
            assertThat(file)
                    .content()
                    .contains(Files.readAllLines(released.resolve("definitions/zookeeper/java-client.jsh")))
                    .contains("// Creates the znode, or else replaces its data.", "read is not written yet")
                    .doesNotContain("put is not written yet");

            String edited = Files.readString(file)
                    .replace("text.getBytes", "(text + 1).getBytes")
                    .replace("record Crate(int apples) {}", "");
            Files.writeString(file, edited);
            run(tmux, "/restore");
            assertThat(run(tmux, "bytes(\"ab\").length")).contains("==> 3");
            assertThat(run(tmux, "new Crate(1)")).contains("cannot find symbol");
            assertThat(file).hasContent(edited);
            tmux.endBy(() -> tmux.enter("/exit"));
        }
    }

    private Tmux start() {
        Tmux tmux = Tmux.workbook(folder, RuntimeChoice.PROCESSES).resize(80, 24);
        awaitPrompt(tmux);
        return tmux;
    }

    /** Returns the screen when the prompt is back, with its rows joined. */
    private static String run(Tmux tmux, String input) {
        tmux.type(input).see("the typed line", rows -> lastLine(rows).endsWith("> " + input));
        return String.join("", awaitPrompt(tmux.press("Enter")));
    }

    private static List<String> awaitPrompt(Tmux tmux) {
        while (true) {
            List<String> seen = tmux.see(
                    "a prompt or the pager",
                    rows -> isPaging(rows) || lastLine(rows).matches("[a-z-]+>|.*⏎"));
            if (!isPaging(seen)) {
                return seen;
            }
            tmux.press("Space")
                    .see("the next page", rows -> !rows.subList(0, 20).equals(seen.subList(0, 20)));
        }
    }

    private static boolean isPaging(List<String> rows) {
        return rows.stream().anyMatch(row -> row.contains("Space"));
    }

    /** The last row with text above the status line. */
    private static String lastLine(List<String> rows) {
        return rows.subList(0, rows.size() - 1).stream()
                .filter(row -> !row.isBlank())
                .reduce("", (earlier, later) -> later);
    }

    private static void see(Tmux tmux, String text) {
        tmux.see(text, rows -> rows.stream().anyMatch(row -> row.contains(text)));
    }
}
