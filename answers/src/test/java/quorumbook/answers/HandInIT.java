package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict.Outcome;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.PromptVerdict;
import quorumbook.repl.attempt.Submission;
import quorumbook.repl.grading.run.RunEvidence;
import quorumbook.repl.grading.run.SubmissionRunner;
import quorumbook.repl.proof.Answer;
import quorumbook.repl.runtime.AppContext;

/** Types at the prompt, hands that in, and compares each check's verdict with that of a grader on other servers. */
class HandInIT {
    private static final String SEED_OF_DETOURS = System.getProperty("seed", "1");

    private static final String WATCH_ANSWERS =
            "/predict two-sets 1\n/predict child-created none\n/predict child-deleted NodeChildrenChanged";

    @TempDir
    Path temp;

    @FunctionalInterface
    private interface Typing {
        void type(TypingLearner learner) throws Exception;
    }

    @TestFactory
    @Tag("proof")
    Stream<DynamicTest> everyTypedModelAnswerWithDetoursGetsThePromptsVerdict() {
        return Answers.selectedLabs().stream()
                .filter(lab -> lab.programs() == 0)
                .map(lab -> dynamicTest(
                        lab.id().toString(), () -> typeWithDetours(lab.id().toString())));
    }

    @Test
    @Tag("ci")
    void aModelAnswerWithDetoursGetsThePromptsVerdict() throws Exception {
        typeWithDetours("zookeeper/node-kinds");
    }

    private void typeWithDetours(String id) throws Exception {
        Answer model = Answers.withIds(List.of(id + "/answer")).get(0);
        compare(id, model.seed(), learner -> {
            List<String> detours =
                    new Detours(learner, new Random((SEED_OF_DETOURS + id).hashCode())).type(model.text());
            System.out.printf("%s with the seed %s: %s%n", id, SEED_OF_DETOURS, String.join(", ", detours));
        });
    }

    @Test
    @Tag("ci")
    void namesAndAddressesFromTheScreenSurviveAnotherAttemptAndARestart() throws Exception {
        Outcome outcome = compare("zookeeper/tree", 7, learner -> {
            String ofEarlierAttempt = learner.evaluate("6 * 7");
            learner.type("/retry");
            assertThat(learner.type(ofEarlierAttempt)).contains("cannot find symbol");
            String version = learner.evaluate("0 * 7");
            String address =
                    learner.session().attempt().cluster().client(NodeId.zk(1)).toString();
            learner.type("var own = new ZooKeeper(\"" + address + "\", 10_000, event -> {});");
            String create =
                    "own.create(given(\"root\") + \"/\" + given(\"stock\"), %s, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)";
            learner.type(create.formatted("\"x\""));
            String stock = learner.evaluate(create.formatted("\"x\".getBytes()"));
            learner.type("own.setData(%s, given(\"crates\").getBytes(), %s)".formatted(stock, version));
            learner.type("zk connect " + address);
            learner.stopEndlessJava();
            learner.leaveAndRestore();
            learner.type("zk create $root/$stock/$apples $applecount\nzk create $root/$stock/$pears $pearcount");
            learner.type("zk deleteall $root/$old");
        });

        assertThat(outcome).isEqualTo(Outcome.PASS);
    }

    @Test
    @Tag("ci")
    void aWaitForAZnodeToExpireIsKept() throws Exception {
        Outcome outcome = compare("zookeeper/containers-and-ttl", 7, learner -> {
            learner.type("/predict unused-container no\n/predict read-often yes\n/predict with-a-child no");
            learner.type("zk create -c $app/jobs\nzk create $app/jobs/one\nzk delete $app/jobs/one");
            learner.type("zk create -t 3000 $app/token abc");
            String token = learner.session().given().fill("$app/token");
            assertThat(Eventually.holds(
                            TypingLearner.PATIENCE,
                            () -> learner.session()
                                            .attempt()
                                            .bench()
                                            .zooKeeper()
                                            .exists(token, false)
                                    == null))
                    .isTrue();
            learner.type("zk create -t $ttl $app/token abc");
        });

        assertThat(outcome).isEqualTo(Outcome.PASS);
    }

    @Test
    @Tag("ci")
    void anEarlierCheckKeepsNoWatchOfAClosedSession() throws Exception {
        Outcome outcome = compare("zookeeper/first-watch", 7, learner -> {
            learner.type(WATCH_ANSWERS + "\nzk get -w $shop/price\nzk ls -w $shop/orders");
            learner.check();
            learner.type("zk close\nzk stat -w $shop/open");
        });

        assertThat(outcome).isEqualTo(Outcome.FAIL);
    }

    @Test
    @Tag("ci")
    void aChangeAfterACheckUsesUpOnlyItsOwnWatch() throws Exception {
        Outcome outcome = compare("zookeeper/first-watch", 7, learner -> {
            learner.type("zk get -w $shop/price\nzk ls -w $shop/orders\nzk stat -w $shop/open");
            learner.check();
            learner.type("zk set $shop/price 10\nzk get -w $shop/price\n" + WATCH_ANSWERS);
        });

        assertThat(outcome).isEqualTo(Outcome.PASS);
    }

    /** Returns the outcome on which the two agree. An unknown verdict is repeated once. */
    private Outcome compare(String id, long seed, Typing typing) throws Exception {
        Set<Outcome> outcomes = compareOnce(id, seed, typing);
        if (outcomes.remove(Outcome.UNKNOWN)) {
            outcomes.addAll(compareOnce(id, seed, typing));
        }
        assertThat(outcomes)
                .as("the verdicts of %s; see answers/target/hand-ins", id)
                .hasSize(1)
                .doesNotContain(Outcome.UNKNOWN);
        return outcomes.iterator().next();
    }

    private Set<Outcome> compareOnce(String id, long seed, Typing typing) throws Exception {
        LessonId exercise = LessonId.of(id);
        Path folder = Files.createTempDirectory(temp, exercise.name());
        Report atPrompt;
        String handIn;
        String transcript;
        try (TypingLearner learner = new TypingLearner(folder, exercise, seed)) {
            typing.type(learner);
            atPrompt = learner.check();
            handIn = learner.handIn();
            transcript = learner.transcript();
        }
        RunEvidence graded;
        try (AppContext app = TypingLearner.program(folder.resolve("grader"));
                SubmissionRunner runner = SubmissionRunner.withoutSandbox(app, Answers.BOOK)) {
            long draw = Submission.answeredSeed(Answers.BOOK.lab(exercise).orElseThrow(), handIn)
                    .orElse(seed + 1);
            graded = runner.runOnce(exercise, handIn, draw);
        }
        String story = "at the prompt:%n%s%nhanded in:%n%s%nin the grader:%n%s%n%s"
                .formatted(
                        transcript,
                        handIn,
                        graded.transcript(),
                        graded.report().judged().stream()
                                .map(Report.Judged::verdict)
                                .toList());
        AtomicFiles.write(Answers.FOLDER.resolve("target/hand-ins/" + exercise.name() + ".txt"), story);
        System.out.printf(
                "%s: %s at the prompt, %s in the grader%n",
                id, atPrompt.outcome(), graded.report().outcome());

        Set<Outcome> both = EnumSet.of(atPrompt.outcome(), graded.report().outcome());
        if (both.contains(Outcome.UNKNOWN)) {
            return both;
        }
        assertThat(outcomes(graded.report())).as(story).isEqualTo(outcomes(atPrompt));
        assertThat(graded.limits()).as(story).isEmpty();
        assertThat(PromptVerdict.readFrom(handIn)).as(story).isEqualTo(PromptVerdict.of(atPrompt, true));
        return both;
    }

    private static Map<String, Outcome> outcomes(Report report) {
        return report.judged().stream()
                .collect(Collectors.toMap(
                        each -> each.check().id(), each -> each.verdict().outcome()));
    }
}
