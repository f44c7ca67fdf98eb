package quorumbook.repl.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.Book;
import quorumbook.repl.grading.intake.Handed;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Engine;
import quorumbook.repl.grading.run.Paper;
import quorumbook.repl.grading.run.Results;

class WorkPlanTest {
    private static final Book BOOK = Book.in(Path.of(System.getProperty("quorumbook.home")));
    private static final Engine ENGINE = new Engine("1", "3.9.5", "4.3.1", "3.9.2", "processes", "none", "17");
    private static final String ANSWERED = "// zookeeper/node-kinds, answered for draw 42\n/predict after-delete 9\n";

    @Test
    void answersAreJudgedWithTheValuesThatTheyAreAbout() {
        WorkPlan plan = plan(learner("ana", ANSWERED), learner("ben", "/predict after-delete $created\n"));

        assertThat(plan.papers())
                .extracting(Paper::seed)
                .containsExactly(42L, Paper.seed(7, "ben", "zookeeper/node-kinds"));
        assertThat(plan.shared(List.of())).isEmpty();
    }

    @Test
    void whoHandsInTheSameAttemptIsNamed() {
        WorkPlan plan = plan(learner("ana", ANSWERED), learner("ben", ANSWERED + "zk close\n"), learner("cleo", ""));

        assertThat(plan.shared(List.of()))
                .containsExactly("ana, ben: they handed in zookeeper/node-kinds of draw 42, which is one attempt. "
                        + "Unless they work together or are the same person, all but one may have copied it.");
    }

    @Test
    void whoHandsInWhatAnotherHandedInEarlierIsNamed() {
        List<AttemptResult> earlier = List.of(result("ana", 42), result("ben", 42), result("cleo", 43));

        assertThat(plan(learner("dora", ANSWERED)).shared(earlier))
                .singleElement()
                .asString()
                .startsWith("ana, ben, dora: they handed in zookeeper/node-kinds of draw 42");
        assertThat(plan(learner("ana", ANSWERED + "zk close\n")).shared(List.of(result("ana", 42))))
                .as("the same learner once more")
                .isEmpty();
        assertThat(plan(learner("dora", "")).shared(earlier))
                .as("who is not in this plan")
                .isEmpty();
        assertThat(plan(learner("dora", "")).everShared(earlier))
                .as("what stays in the remarks")
                .singleElement()
                .asString()
                .startsWith("ana, ben: they handed in zookeeper/node-kinds of draw 42");
    }

    private static AttemptResult result(String learner, long seed) {
        return new Results(BOOK, ENGINE, Clock.systemUTC())
                .unjudged(learner, LessonId.of("zookeeper/node-kinds"), seed, Optional.empty())
                .result();
    }

    private static WorkPlan plan(Intake... learners) {
        return WorkPlan.of(
                List.of(learners),
                List.of(LessonId.of("zookeeper/node-kinds")),
                7,
                BOOK,
                new Results(BOOK, ENGINE, Clock.systemUTC()));
    }

    private static Intake learner(String name, String text) {
        return new Intake(
                name, Identity.named(name), Map.of("zookeeper/node-kinds", new Handed.Text(text, "")), List.of());
    }
}
