package quorumbook.repl.grading.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.repl.grading.imports.Import;

/** A grades folder with a missing or damaged file changes no points and loses nothing. */
@NullMarked
class GradesFolderTest extends WeeklyClass {
    @BeforeEach
    void gradeOneWeek() throws Exception {
        served.formats = List.of("canvas");
        grade(download("submissions", "ana_101_1_tree.jsh=4"), "tree");
        served.close();
    }

    @Test
    void withoutTheListOfImportsNothingIsDeleted() throws Exception {
        Path list = served.out.resolve("imports.json");
        Path away = Files.move(list, folder.resolve("away.json"));
        assertThatThrownBy(this::gradeWithoutDownload).hasMessageContainingAll("imports.json is missing", "Restore it");

        Files.move(away, list);
        gradeWithoutDownload();

        assertThat(points("tree")).containsExactly("ana 8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "zip"})
    void aFileThatIsCutOffIsNamedAndItsRemedyWorks(String extension) throws Exception {
        String before = exported("canvas/week-1.csv");
        try (DirectoryStream<Path> files = Files.newDirectoryStream(served.out.resolve("imports"), "*." + extension)) {
            Path file = files.iterator().next();
            Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 40));
        }
        assertThatThrownBy(this::gradeWithoutDownload).hasMessageContainingAll("is damaged", "again with --withdraw 1");
        assertThat(exported("canvas/week-1.csv")).isEqualTo(before);

        served.withdrawn = List.of(1);
        grade(folder.resolve("submissions"), "tree");

        assertThat(points("tree")).containsExactly("ana 8");
    }

    @Test
    void marksDoNotCountWithoutTheFileThatSaysWhatTheyWereGivenFor() throws Exception {
        Files.writeString(served.out.resolve("overrides.csv"), "student,exercise,points,comment\nana,tree,7,\n");
        gradeWithoutDownload();
        Files.delete(served.out.resolve("overrides-seen.json"));
        assertThatThrownBy(this::gradeWithoutDownload).hasMessageContaining("overrides-seen.json is missing");

        served.acceptsChanges = true;
        gradeWithoutDownload();

        assertThat(points("tree")).containsExactly("ana 7");
    }

    @Test
    void theNumberOfAnImportIsNeverUsedAgain() throws Exception {
        Files.writeString(served.term, TERM.replace("10% per day", "0%"));
        Path own = download("class", "ben/acl.jsh=5", "ben/sync.jsh=5");
        grade(own, "acl");
        grade(own, "sync");
        grade(own, "acl");
        grade(own, "acl", "sync");

        grade(download("submissions (1)", "cy_103_2_tree.jsh=5"), "tree");

        assertThat(last.scores().gradeClass().addedImports())
                .extracting(Import::number)
                .containsExactly(4);
    }
}
