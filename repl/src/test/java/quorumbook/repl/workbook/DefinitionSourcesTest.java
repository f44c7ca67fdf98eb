package quorumbook.repl.workbook;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.repl.engine.snippet.OpenedFiles;

class DefinitionSourcesTest {
    private static final String WORK = "void work() {\n}";

    @Test
    void aNewStartHasTheLatestTextOfTheFilesThatHoldADefinition(@TempDir Path folder) throws IOException {
        DefinitionSources sources = new DefinitionSources(folder.resolve("lock.jsh"));
        OpenedFiles before = new OpenedFiles();
        before.add("old.jsh", "int tries = 1;");
        sources.store(before, List.of("int tries = 1;"));
        before.add("mine.jsh", WORK);
        sources.store(before, List.of(WORK));
        before.add("mine.jsh", "// moved down\n" + WORK);
        sources.store(before, List.of(WORK));

        OpenedFiles after = new OpenedFiles();
        sources.restore(after);

        assertThat(after.texts()).isEqualTo(Map.of("mine.jsh", "// moved down\n" + WORK));
    }
}
