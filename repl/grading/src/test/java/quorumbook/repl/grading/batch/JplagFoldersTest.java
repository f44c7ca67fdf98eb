package quorumbook.repl.grading.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static quorumbook.repl.testing.Checkout.BOOK;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.lessons.LessonId;

class JplagFoldersTest {
    @Test
    void theTableOfNamesSaysWhoseFolderIsWhose(@TempDir Path folder) throws IOException {
        JplagFolders.writeExercise(
                folder, new CourseCode(BOOK, LessonId.of("zookeeper/compare-and-set")), Map.of("李 明", "void f() {}"));

        String[] row = JplagFolders.nameTable(Map.of("李 明", "李 明")).strip().split("\t");

        assertThat(folder.resolve("submissions").resolve(row[0])).isDirectory();
        assertThat(row[1]).isEqualTo("李 明");
    }

    @Test
    void scriptsBecomeSourceFilesWithoutCommandsOrSyntaxErrors(@TempDir Path folder) throws IOException {
        String script = "import java.util.*\nvar n = 1\n/predict a b\nvoid f() {}\nvoid broken() { int }\n";

        JplagFolders.writeExercise(
                folder, new CourseCode(BOOK, LessonId.of("zookeeper/compare-and-set")), Map.of("ana", script));

        assertThat(folder.resolve("submissions/ana/Part1.java"))
                .content()
                .isEqualToIgnoringWhitespace(
                        "class Program { { var n = 1; } void f() {} // void broken() { int } // ; }");
        assertThat(folder.resolve("published/answer/Part1.java")).content().contains("BadVersionException");
        assertThat(folder.resolve("base/Part1.java")).content().contains("void increment(");
    }
}
