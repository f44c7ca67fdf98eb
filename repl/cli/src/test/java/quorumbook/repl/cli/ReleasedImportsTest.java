package quorumbook.repl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.cluster.Folders;

/**
 * Commit d1a11377 wrote these folders at another path. Never regenerate them. All of their work is judged, so {@code grade} starts no
 * server.
 */
@NullMarked
class ReleasedImportsTest extends Listening {
    private static final Path RELEASED =
            Path.of(System.getProperty("quorumbook.home"), "repl/cli/src/test/resources/released/d1a11377");

    @TempDir
    Path temp;

    /** That release guessed that Ben was one day late. Cy has a mark. */
    @Test
    void canvassPointsThatRestedOnAGuessAreOpenUntilTheyAreConfirmed() throws IOException {
        copy("canvas");

        assertThat(grade()).as(said()).isEqualTo(2);
        assertThat(said()).contains("late/week-1/okaforben_102/1=");
        assertThat(file("canvas/week-1.csv"))
                .content()
                .contains("ana,A,10.00", "cy,A,9.50")
                .doesNotContain("ben");

        assertThat(grade("--answer=late=1")).as(said()).isZero();
        assertUnchanged("canvas", "canvas/week-1.csv", "canvas/week-2.csv", "overrides.csv", "index.jsonl");
    }

    @Test
    void anOlderExportDoesNotUndoWhatANewerOneHasSaid() throws IOException {
        copy("canvas");
        Path older = temp.resolve("course/export.csv");
        Path newer = Files.writeString(
                temp.resolve("course/newer.csv"), Files.readString(older).replace("ana,A,", "ana,A,EX"));
        Files.setLastModifiedTime(older, FileTime.fromMillis(0));
        grade("--roster=" + newer);

        assertThat(grade("--roster=" + older)).isEqualTo(3);

        assertThat(said()).contains("is older than");
        assertThat(file("canvas/week-1.csv")).content().doesNotContain("ana");
    }

    @Test
    void moodlesWeeksKeepTheirPointsAndTheMarkFromThePage() throws IOException {
        copy("moodle");

        assertThat(grade()).as(said()).isZero();

        assertUnchanged(
                "moodle", "moodle/week-1-worksheet.csv", "moodle/week-2-worksheet.csv", "overrides.csv", "index.jsonl");
    }

    @Test
    void aCopyOfTheCourseReleasesToItsOwnClass() throws IOException {
        copy("class");
        Path released = temp.resolve("course/classroom/private/feedback/week-1.json");
        Files.delete(released);
        Files.writeString(file("overrides.csv"), "student,exercise,points,comment\nBen,tree,7.25,\n");

        assertThat(grade("--assignment=week-1", "--release")).as(said()).isZero();

        assertThat(released).content().contains("7.25");
        assertUnchanged("class", "index.jsonl");
    }

    @Test
    void aGradesFolderThatHasMovedDoesNotUseAnotherTermsFile() throws IOException {
        copy("moodle");
        grade();
        Folders.copy(temp.resolve("course/grades"), temp.resolve("other/grades"));
        Files.writeString(
                temp.resolve("other/term.yaml"),
                Files.readString(temp.resolve("course/term.yaml")).replace("10%", "0%"));

        assertThat(gradeInto(temp.resolve("other/grades"))).isEqualTo(3);

        assertThat(said()).contains("The grades folder has moved", "--term");
    }

    private void copy(String course) throws IOException {
        Folders.copy(RELEASED.resolve(course), temp.resolve("course"));
    }

    private Path file(String name) {
        return temp.resolve("course/grades").resolve(name);
    }

    private void assertUnchanged(String course, String... names) {
        for (String name : names) {
            assertThat(file(name))
                    .hasSameTextualContentAs(RELEASED.resolve(course + "/grades/" + name), StandardCharsets.UTF_8);
        }
    }

    private int grade(String... options) {
        return gradeInto(file(""), options);
    }

    private int gradeInto(Path out, String... options) {
        said.reset();
        Stream<String> always = Stream.of("grade", "--out=" + out, "--trust", "--runtime=processes");
        return Quorumbook.run(Stream.concat(always, Stream.of(options)).toArray(String[]::new), (choice, course) -> 0);
    }
}
