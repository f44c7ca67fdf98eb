package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import quorumbook.labs.Lab;
import quorumbook.labs.cluster.Folders;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.labs.kit.Project;
import quorumbook.labs.kit.RequiredMethods;
import quorumbook.lessons.LessonId;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.rubric.DeclaredChecks;
import quorumbook.repl.grading.rubric.Points;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.run.GradingTask;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.proof.Answer;

/** Grades live what a scoring run decides on the servers: a program's searches, and a second trial. {@link ScoringRunTest} has the rest. */
@Tag("proof")
class PointsIT {
    private static final long SEED = 4711;
    private static final Path WORK = Answers.FOLDER.resolve("target/points");

    private static final Map<String, String> POINTS_OF_WRONG_ANSWERS = Map.ofEntries(
            Map.entry("kafka/n-minus-one/leaves-a-broker-down", "9"),
            Map.entry("kafka/unclean-election/leaves-the-old-leader-down", "9"),
            Map.entry("kafka/crash-recovery/leaves-a-broker-down", "9.5"),
            Map.entry("kafka/maintenance/leaves-the-last-broker-down", "8.33"),
            Map.entry("kafka/failing-writes/leaves-the-application-stopped", "7.5"),
            Map.entry("kafka/min-in-sync/omits-a-prediction", "8"),
            Map.entry("kafka/growing-lag/leaves-the-application-stopped", "7.5"),
            Map.entry("kafka/listeners/does-not-restart", "7.5"),
            Map.entry("zookeeper/missing-server/does-not-start-the-server", "7.5"),
            Map.entry("zookeeper/on-disk/does-not-start-the-server", "9"),
            Map.entry("zookeeper/first-watch/creates-the-znode-to-watch-it", "7"),
            Map.entry("zookeeper/naming/sends-no-request", "0"),
            Map.entry("zookeeper/persistent-watches/forgets-the-first-load", "8"),
            Map.entry("zookeeper/size-limit/pads-the-last-chunk", "8"),
            Map.entry("zookeeper/membership/accepts-the-old-sessions-znode", "8"),
            Map.entry("zookeeper/membership/polls-and-accepts-the-old-znode", "7"),
            Map.entry("zookeeper/sync/decodes-null-data", "8"),
            Map.entry("zookeeper/sync/trims-the-text", "8"),
            Map.entry("zookeeper/sync/trusts-its-follower", "3.5"),
            Map.entry("zookeeper/java-client/encodes-as-ascii", "7"),
            Map.entry("zookeeper/compare-and-set/throws-after-five-refusals", "7"),
            Map.entry("zookeeper/compare-and-set/any-version-will-do", "3.5"),
            Map.entry("zookeeper/discovery/always-the-first", "8.33"),
            Map.entry("kafka/store-linearizable/stops-one-record-short", "6"),
            Map.entry("kafka/acks/one-replica", "8"),
            Map.entry("kafka/idempotence/returns-without-waiting", "8"),
            Map.entry("kafka/dead-letters/gives-the-next-offset", "7"),
            Map.entry("kafka/transactions/sends-the-records-own-offset", "8.33"));

    private static final List<String> WITHOUT_LAST_STEP = List.of(
            "kafka/crash-recovery/leaves-a-broker-down",
            "kafka/failing-writes/leaves-the-application-stopped",
            "kafka/growing-lag/leaves-the-application-stopped",
            "kafka/listeners/does-not-restart",
            "kafka/maintenance/leaves-the-last-broker-down",
            "kafka/n-minus-one/leaves-a-broker-down",
            "kafka/unclean-election/leaves-the-old-leader-down",
            "zookeeper/first-watch/creates-the-znode-to-watch-it",
            "zookeeper/missing-server/does-not-start-the-server",
            "zookeeper/on-disk/does-not-start-the-server");

    private record Submission(Lab lab, String name, String text, String points) {
        boolean isInGate() {
            return WITHOUT_LAST_STEP.contains(lab.id() + "/" + name);
        }
    }

    /** This test starts three clusters at a time. With another test's clusters too, two cores are overloaded and verdicts become unknown. */
    @TestFactory
    @Tag("alone")
    Stream<DynamicTest> aForgottenLastStepKeepsThePointsForTheWorkBeforeIt() throws Exception {
        return tests(Submission::isInGate);
    }

    @Test
    @Tag("ci")
    void everyLastStepHasAnAnswerThatForgetsIt() throws IOException {
        for (Lab lab : Answers.selectedLabs()) {
            Path source =
                    Answers.EXERCISE_SOURCES.resolve(lab.getClass().getName().replace('.', '/') + ".java");
            assertThat(wrongAnswers(lab).anyMatch(Submission::isInGate))
                    .as("WITHOUT_LAST_STEP has an answer to %s", lab.id())
                    .isEqualTo(Files.readString(source).contains(".lastStep("));
        }
    }

    @TestFactory
    Stream<DynamicTest> doingNothingEarnsNothingAndAMistakeCostsWhatItBreaks() throws Exception {
        return tests(each -> !each.isInGate());
    }

    private static Stream<DynamicTest> tests(Predicate<Submission> filter) throws Exception {
        List<String> only = List.of(System.getProperty("answers", "").split(","));
        List<Submission> submissions = Answers.selectedLabs().stream()
                .flatMap(lab -> Stream.concat(withoutWork(lab).stream(), wrongAnswers(lab)))
                .filter(filter)
                .filter(each -> only.contains("") || only.contains(each.name()))
                .toList();
        List<AttemptResult> results = submissions.isEmpty() ? List.of() : grade(submissions);
        return submissions.stream()
                .map(each -> dynamicTest(each.lab().id() + "/" + each.name(), () -> assertPoints(each, results)));
    }

    private static List<Submission> withoutWork(Lab lab) {
        if (RequiredMethods.of(lab).isEmpty()) {
            return List.of();
        }
        LessonId id = LessonId.of(lab.id().toString());
        String starter = Project.stageBefore(lab).isPresent()
                ? answer(lab, "previous-stage").text()
                : Answers.BOOK.starter(id).orElseThrow();
        String examples = Answers.BOOK
                .lesson(id)
                .filledWith(lab.given(GradingTask.seed(SEED, "examples", id.toString()))
                        .values())
                .runs()
                .stream()
                .map(run -> run.source().strip())
                .collect(Collectors.joining("\n"));
        return List.of(
                new Submission(lab, "starter", starter, "0"),
                new Submission(lab, "empty-methods", emptyMethods(lab), "0"),
                new Submission(lab, "examples", "// The lesson's examples.\n" + examples, "0"));
    }

    private static Stream<Submission> wrongAnswers(Lab lab) {
        return Answers.wrong(lab).stream()
                .filter(wrong -> POINTS_OF_WRONG_ANSWERS.containsKey(wrong.id()))
                .map(wrong -> {
                    String draw =
                            lab.isForOneDraw() ? "// %s, answered for draw %d\n".formatted(lab.id(), wrong.seed()) : "";
                    return new Submission(
                            lab, wrong.name(), draw + wrong.text(), POINTS_OF_WRONG_ANSWERS.get(wrong.id()));
                });
    }

    private static Answer answer(Lab lab, String name) {
        return Answers.of(lab).stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** The required methods as the model answer declares them, with the least that compiles. */
    private static String emptyMethods(Lab lab) {
        StringBuilder program = new StringBuilder();
        for (String method : RequiredMethods.of(lab)) {
            Matcher head = Pattern.compile("(?m)^(?:synchronized )?(\\w+)(<[^(]*>|\\[])? " + method + "\\([^)]*\\)")
                    .matcher(answer(lab, "answer").text());
            assertThat(head.find()).as("%s declares %s", lab.id(), method).isTrue();
            String body = switch (head.group(1)) {
                case "void" -> "";
                case "boolean" -> "return false;";
                case "List", "Map" -> "return " + head.group(1) + ".of();";
                default -> "return null;";
            };
            program.append("%s { %s }%n".formatted(head.group(), body));
        }
        return program.toString();
    }

    private static List<AttemptResult> grade(List<Submission> submissions) throws IOException, InterruptedException {
        Folders.delete(WORK);
        for (Submission each : submissions) {
            AtomicFiles.write(
                    WORK.resolve(
                            "class/%s/%s.jsh".formatted(each.name(), each.lab().id())),
                    each.text());
        }
        // These programs mostly wait for timeouts. Open points give the exit code 2, and fail their own test below.
        CommandProcess.run(
                WORK,
                List.of(0, 2),
                "grade",
                "class",
                "--trust",
                "--answer=verdict=stands",
                "--seed",
                Long.toString(SEED),
                "--jobs",
                System.getProperty("benches", "3"));
        try (Store store = Store.open(WORK.resolve("grades"))) {
            return store.latest();
        }
    }

    private static void assertPoints(Submission submission, List<AttemptResult> results) {
        String exercise = submission.lab().id().toString();
        AttemptResult result = results.stream()
                .filter(each -> each.learner().equals(submission.name())
                        && each.exercise().equals(exercise))
                .findFirst()
                .orElseThrow();
        assumeFalse(submission.lab().comparesTimings() && result.has(Outcome.UNKNOWN), "the machine is too noisy");
        Points points = Rubric.defaults(Map.of(exercise, DeclaredChecks.of(submission.lab())))
                .score(result);

        assertThat(result.verdict()).as("%s", result).isEqualTo(Outcome.FAIL);
        assertThat(points.open()).as("%s", result.checks()).isEqualByComparingTo(BigDecimal.ZERO);
        assertThat(points.earned()).as("%s", result.checks()).isEqualByComparingTo(submission.points());
        if (submission.isInGate()) {
            // The points alone do not show whether a safety check was judged.
            assertThat(result.checks()).noneMatch(check -> check.verdict() == Outcome.SKIPPED);
        }
    }
}
