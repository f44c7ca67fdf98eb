package quorumbook.repl.grading.intake;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DownloadsTest {
    private static final List<String> EXERCISES = List.of("zookeeper/tree", "kafka/acks");
    private static final String METADATA = """
            ---
            submission_%d:
              :submitters:
              - :name: Zoé O'Neil
                :sid: '007'
                :email: zoe@example.edu
              :created_at: 2026-10-05 14:20:07.000000000 Z
            """;

    @TempDir
    private Path temp;

    /** One learner's upload of that week, with the numbers that the site draws anew each time. */
    private static Zips download(String site, int week, String file, byte[] content) {
        return switch (site) {
            case "moodle" -> Zips.zip().with("Zoé O'Neil_" + week + "7_assignsubmission_file/" + file, content);
            case "flat moodle" -> Zips.zip().with("Zoé O'Neil_" + week + "7_assignsubmission_file_" + file, content);
            case "canvas" ->
                Zips.zip().with("oneilzoé_" + (week == 2 ? "late_" : "") + "1234_" + week + "9_" + file, content);
            case "blackboard" -> {
                String attempt = "Week_%d_z_oneil_attempt_2026-10-0%d-14-20-07".formatted(week, week);
                yield Zips.zip()
                        .with(attempt + ".txt", "Name: Zoé O'Neil (z_oneil)\n")
                        .with(attempt + "_" + file, content);
            }
            default ->
                Zips.zip()
                        .with("assignment_1_export/submission_" + week + "/" + file, content)
                        .with("assignment_1_export/submission_metadata.yml", METADATA.formatted(week));
        };
    }

    private Path week(String site, int week, String file) throws IOException {
        byte[] content = file.endsWith(".zip")
                ? Zips.zip().with("submission/kafka/acks.jsh", "2").bytes()
                : "1".getBytes(UTF_8);
        return download(site, week, file, content).at(temp.resolve("week" + week + ".zip"));
    }

    @Test
    void linesOfThreeDotsInGradescopesMetadataLoseNoName() throws IOException {
        String second = METADATA.formatted(2).replace("---\n", "").replace("zoe@", "ben@");
        Path download = Zips.zip()
                .with("submission_1/tree.jsh", "1")
                .with("submission_2/tree.jsh", "2")
                .with("submission_metadata.yml", METADATA.formatted(1) + "...\n" + second + "...\n")
                .at(temp.resolve("week.zip"));

        assertThat(learners(KnownLearners.NONE, download))
                .extracting(Intake::learner)
                .containsExactly("ben@example.edu", "zoe@example.edu");
    }

    private static List<Intake> learners(KnownLearners known, Path... given) {
        return Intakes.of(List.of(given), EXERCISES, EXERCISES, known).learners();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "moodle|Zoé-O-Neil|Zoé O'Neil",
                "flat moodle|Zoé-O-Neil|Zoé O'Neil",
                "canvas|oneilzoé_1234|oneilzoé",
                "blackboard|z_oneil|Zoé O'Neil",
                "gradescope|zoe@example.edu|Zoé O'Neil"
            })
    void aLearnerIsTheSameInEveryWeek(String site, String key, String name) throws IOException {
        Path first = week(site, 1, "tree.jsh");
        Path second = week(site, 2, "submission.zip");

        assertThat(learners(KnownLearners.NONE, first))
                .extracting(Intake::learner)
                .containsExactly(key);
        assertThat(learners(KnownLearners.NONE, second))
                .extracting(Intake::learner)
                .containsExactly(key);
        assertThat(learners(KnownLearners.NONE, first, second)).singleElement().satisfies(both -> {
            assertThat(both.identity().name()).isEqualTo(name);
            assertThat(both.exercises()).containsOnlyKeys(EXERCISES);
            assertThat(both.hasUngradableAnswer()).isFalse();
        });
    }

    @ParameterizedTest
    @CsvSource({
        "moodle, Zoé-O-Neil_17_assignsubmission_file", "canvas, oneilzoé_1234_19_submission",
        "blackboard, Week_1_z_oneil_attempt_2026-10-01-14-20-07_submission", "gradescope, submission_1"
    })
    void aLearnerOfTheFirstReleaseKeepsTheirKey(String site, String released) throws IOException {
        List<Intake> again =
                learners(new KnownLearners(Set.of(released), Learners.NONE), week(site, 1, "submission.zip"));
        Files.writeString(temp.resolve(Learners.FILE), Learners.NONE.with(again).json());

        List<Intake> later =
                learners(new KnownLearners(Set.of(released), Learners.in(temp)), week(site, 2, "tree.jsh"));

        assertThat(again).extracting(Intake::learner).containsExactly(released);
        assertThat(later).extracting(Intake::learner).containsExactly(released);
    }

    @Test
    void moodlesNamesakesAreNeverMerged() throws IOException {
        Path zip = Zips.zip()
                .with("张伟_1_assignsubmission_file/tree.jsh", "1")
                .with("张伟_2_assignsubmission_file/tree.jsh", "2")
                .with("张伟_2_assignsubmission_onlinetext/onlinetext.html", "sorry")
                .at(temp.resolve("all.zip"));

        assertThat(learners(new KnownLearners(Set.of("张伟"), Learners.NONE), zip))
                .extracting(Intake::learner)
                .containsExactly("张伟_1", "张伟_2");
    }

    @Test
    void blackboardsLastAttemptCounts() throws IOException {
        Path zip = Zips.zip()
                .with("HW_ana_attempt_2026-10-02-08-00-00_tree.jsh", "new")
                .with("HW_ana_attempt_2026-10-01-09-00-00_tree.jsh", "old")
                .at(temp.resolve("all.zip"));

        assertThat(learners(KnownLearners.NONE, zip).get(0).exercises().values())
                .containsExactly(SubmittedAnswer.Text.of("new"));
    }

    @Test
    void aZipIsAClassOnlyByItselfAndIfTwoAnswerTheSameExercise() throws IOException {
        Path group = Zips.zip()
                .with("ana/zookeeper/tree.jsh", "1")
                .with("ben/tree.jsh", "2")
                .at(temp.resolve("class.zip"));
        Path weeks = Zips.zip()
                .with("week1/zookeeper/tree.jsh", "1")
                .with("week2/kafka/acks.jsh", "2")
                .at(temp.resolve("cy.zip"));

        assertThat(learners(KnownLearners.NONE, group))
                .extracting(Intake::learner)
                .containsExactly("ana", "ben");
        assertThat(learners(KnownLearners.NONE, weeks))
                .extracting(Intake::learner)
                .containsExactly("cy");
        assertThat(learners(KnownLearners.NONE, group, weeks))
                .extracting(Intake::learner)
                .containsExactly("class", "cy");
    }

    @Test
    void namesThatOnlyLookLikeCanvasStaySeparateLearners() throws IOException {
        for (String name : List.of("ana", "ben")) {
            Zips.zip().with("tree.jsh", name).at(temp.resolve("hw_1_2_" + name + ".zip"));
        }

        assertThat(learners(KnownLearners.NONE, temp)).hasSize(2);
    }

    @Test
    void twoArchivesOfOneNameAreTwoLearners() throws IOException {
        Zips.zip().with("tree.jsh", "1").at(temp.resolve("homework.zip"));
        Files.writeString(temp.resolve("homework.7z"), "7z");

        assertThat(learners(KnownLearners.NONE, temp))
                .extracting(Intake::learner)
                .containsExactly("homework.7z", "homework");
    }

    @Test
    void anUnopenedArchiveLeavesOpenOnlyWhatTheClassHandedIn() throws IOException {
        Files.writeString(temp.resolve("ana_tree.jsh"), "1");
        Files.writeString(temp.resolve("ben.7z"), "7z");

        assertThat(learners(KnownLearners.NONE, temp).get(1).exercises()).containsOnlyKeys("zookeeper/tree");
    }
}
