package quorumbook.repl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import quorumbook.repl.classroom.LocalClass;
import quorumbook.repl.classroom.learner.ClassroomClient;
import quorumbook.repl.input.JavaSources;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Commit a9e9ec1a wrote these files. Never regenerate them: users have such files. */
class ReleasedTermTest extends ReleasedTerm {
    @Test
    void gradingAgainJudgesNothingAndGivesTheSamePointsAndFeedback() {
        assertThat(grade()).as(said()).isZero();

        for (String file : List.of("csv/gradebook.csv", "csv/attempts.csv", "index.jsonl", "hand-ins.json")) {
            assertThat(folder.resolve("grades").resolve(file))
                    .hasSameBinaryContentAs(RELEASED.resolve("grades").resolve(file));
        }
        assertThat(seenSubmissions(folder)).isEqualTo(seenSubmissions(RELEASED));
        assertThat(said()).doesNotContain("still see earlier grades");
    }

    private static JsonNode seenSubmissions(Path term) {
        return JsonMapper.shared()
                .readTree(term.resolve("grades/overrides-seen.json"))
                .required("submissions");
    }

    @Test
    void theClassOpensAndALearnerReadsTheirFeedback() throws Exception {
        try (LocalClass classroom = new LocalClass(folder.resolve("classroom"))) {
            ClassroomClient ben = new ClassroomClient(classroom.invitation(), "made-up-token-of-the-second-learner");

            assertThat(classroom.html()).contains("Ana Ruiz", "Ben Okafor");
            assertThat(ben.feedback().assignments()).singleElement().satisfies(week -> {
                assertThat(week.grade().earned()).contains("17.5");
                assertThat(week.exercises().get(0).notes().toString()).contains("The late rule takes 10% off");
                assertThat(week.exercises().get(1).comment()).isEqualTo("Only null, for a missing znode, was wrong");
            });
        }
    }

    @Test
    void theSourceFilesOfASubmissionAreRead() throws Exception {
        String submission =
                Files.readString(folder.resolve("classroom/submissions/Ana-Ruiz/zookeeper/java-client.jsh"));

        assertThat(JavaSources.of(
                                submission.substring(submission.indexOf("////")).strip())
                        .orElseThrow()
                        .typeNames())
                .containsExactly("Store");
    }
}
