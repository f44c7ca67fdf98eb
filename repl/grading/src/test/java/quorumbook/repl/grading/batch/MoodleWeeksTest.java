package quorumbook.repl.grading.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.io.AtomicFiles;

/** Ana hands in perfect work on time in both weeks. Her second upload also has the first week's. */
class MoodleWeeksTest {
    private ServedClass served;
    private Path first;
    private Path second;

    @BeforeEach
    void upload(@TempDir Path folder) throws IOException {
        served = new ServedClass(folder, "zookeeper/tree");
        first = folder.resolve("a");
        second = folder.resolve("b");
        AtomicFiles.write(first.resolve("Ana_11_assignsubmission_file/tree.jsh"), "// 5");
        AtomicFiles.write(second.resolve("Ana_21_assignsubmission_file/tree.jsh"), "// 5");
        AtomicFiles.write(second.resolve("Ana_21_assignsubmission_file/acl.jsh"), "// 5");
        Files.writeString(served.term, """
        assignments:
          - {name: week-1, exercises: [tree], due: '2097-03-05 23:59 UTC', late: 10% per day}
          - {name: week-2, exercises: [acl], due: '2097-03-12 23:59 UTC'}
        """);
    }

    @AfterEach
    void stop() {
        served.close();
    }

    @Test
    void theSecondWorksheetNeitherDatesNorAddsTheFirstWeeksWork() throws Exception {
        served.given = List.of(first);
        served.serve();
        served.close();
        writeSecondWorksheet();
        served.given = List.of(second);
        served.exercises = List.of("zookeeper/acl");
        Files.writeString(served.out.resolve("overrides.csv"), "student,exercise,points,comment\nAna,acl,8,\n");

        served.serve();

        assertThat(served.get("download/csv")).contains("Ana,8.00,10.00,");
        assertThat(served.get("download/moodle")).contains("Ana,80.00,");
    }

    @Test
    void theSecondWorksheetDoesNotGetTheGradeOfTheFirstDownload() throws Exception {
        writeSecondWorksheet();
        served.given = List.of(first);

        served.formats = List.of("moodle");

        assertThatThrownBy(served::serve).hasMessageContaining("different assignments");
        assertThat(served.out).doesNotExist();
    }

    @Test
    void aWorksheetForAFolderNeedsItsAssignment() throws Exception {
        writeSecondWorksheet();
        AtomicFiles.write(served.submissions.resolve("ana/tree.jsh"), "// 5");
        served.exercises = List.of("zookeeper/tree", "zookeeper/acl");
        served.asOf = Optional.of(Instant.parse("2097-03-06T12:00:00Z"));
        served.formats = List.of("moodle");
        assertThatThrownBy(served::serve).hasMessageContaining("takes the grades of one assignment");

        served.exercises = List.of("zookeeper/tree");
        served.asOf = Optional.empty();
        served.serve();
        assertThat(served.get("download/moodle")).contains("Ana,100.00,");
    }

    private void writeSecondWorksheet() throws IOException {
        Files.writeString(served.roster, """
        Identifier;Full name;Grade;Maximum Grade;Last modified (submission);Last modified (grade)
        Participant 21;Ana;;100;Tuesday, 12 March 2097, 2:20 PM;-
        """);
    }
}
