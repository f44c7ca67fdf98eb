package quorumbook.repl.workbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.lessons.LessonId;

class SolutionsTest {
    private static final LessonId TREE = LessonId.of("zookeeper/tree");
    private static final LessonId LOCK = LessonId.of("zookeeper/lock");

    @TempDir
    Path folder;

    @Test
    void theLatestIsThereInTheNextSitting() throws IOException {
        Solutions.in(Optional.of(folder)).save(TREE, "one");
        Solutions.in(Optional.of(folder)).save(TREE, "two");

        assertThat(Solutions.in(Optional.of(folder)).of(TREE)).contains("two");
        assertThat(Solutions.in(Optional.of(folder)).of(LOCK)).isEmpty();
        assertThat(folder.resolve("zookeeper/tree.1.jsh")).hasContent("one");
    }

    @Test
    void whatCannotBeWrittenIsRememberedAndWrittenWithTheNext() throws IOException {
        Path obstacle = Files.writeString(folder.resolve("zookeeper"), "a file");
        Solutions solutions = Solutions.in(Optional.of(folder));

        assertThatThrownBy(() -> solutions.save(TREE, "one")).isInstanceOf(IOException.class);
        assertThat(solutions.of(TREE)).contains("one");

        Files.delete(obstacle);
        solutions.save(LOCK, "two");
        assertThat(Solutions.in(Optional.of(folder)).of(TREE)).contains("one");
    }

    @Test
    void withoutAFolderItIsRemembered() throws IOException {
        Solutions solutions = Solutions.in(Optional.empty());
        solutions.save(TREE, "one");
        assertThat(solutions.of(TREE)).contains("one");
    }
}
