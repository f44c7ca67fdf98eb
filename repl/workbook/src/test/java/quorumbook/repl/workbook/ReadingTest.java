package quorumbook.repl.workbook;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import quorumbook.lessons.Block;
import quorumbook.lessons.Lesson;
import quorumbook.lessons.LessonId;
import quorumbook.lessons.figure.FigureParser;
import quorumbook.repl.course.CourseContent;

class ReadingTest {
    @Test
    void theSectionsAreFoundUnderAnyTranslationOfTheirHeadings() {
        Block.Prose english =
                new Block.Prose("## Why\n\nTheory.\n\n## Your turn\n\nBuild it.\n\n## Try your program\n\nRun it.", 1);
        Block.Prose translated =
                english.withMarkdown("## One\n\nTheory.\n\n## Two\n\nBuild it.\n\n## Three\n\nRun it.");
        Lesson lesson = new Lesson(
                LessonId.parse("zookeeper/tree").orElseThrow(),
                "Tree",
                List.of(translated),
                Path.of("tree.md"),
                Optional.empty(),
                List.of(),
                List.of());

        assertThat(Reading.task(lesson).plainText().strip()).isEqualTo("## Two\n\nBuild it.");
        assertThat(LinesToTry.of(lesson)).contains(new LinesToTry("## Three\n\nRun it."));
    }

    private final Reading reading = new Reading(
            new Lesson(
                    LessonId.of("a/b"),
                    "B",
                    List.of(
                            new Block.Prose("Theory\n\n## Build it\n\nCreate ${root}.", 1),
                            example("zk ls /a"),
                            example("zk ls /b"),
                            new Block.CheckHints("built", List.of("a hint"), 1)),
                    Path.of(""),
                    Optional.empty(),
                    List.of(),
                    List.of()),
            Map.of("root", "/shop"),
            0);

    private static Block example(String line) {
        return new Block.Run(Block.Language.ZK, line, 1);
    }

    @Test
    void examplesAreNotOfferedOnceTheLearnerWorksOnSomethingElse() {
        List.of("/help", "/cluster", "zk create /x").forEach(reading::entered);
        assertThat(reading.offered(question -> false)).contains("zk ls /a");

        List.of("zk create /y", "zk create /z").forEach(reading::entered);
        assertThat(reading.offered(question -> false)).contains("/check");
    }

    @Test
    void runningALaterExampleSkipsTheEarlierOne() {
        reading.entered("zk ls /b");
        assertThat(reading.offered(question -> false)).contains("/check");
    }

    @Test
    void theCheckStaysOnOfferAfterItHasRun() {
        List.of("/check", "zk create /x", "zk create /y", "/check").forEach(reading::entered);
        assertThat(reading.offered(question -> false)).contains("/check");
    }

    @Test
    void theTaskIsTheSectionBeforeTheChecks() {
        assertThat(reading.task().plainText())
                .startsWith("## Build it")
                .contains("Create /shop.")
                .doesNotContain("a hint");
    }

    @Test
    void aFigureIsReadWithItsProseAndBelongsToTheTaskOnlyBelowItsHeading() {
        Lesson lesson = new Lesson(
                LessonId.of("zookeeper/tree"),
                "The tree",
                List.of(
                        new Block.Prose("Why.", 1),
                        figure("The mechanism"),
                        new Block.Prose("So.\n\n## Your turn\n\nBuild this:", 3),
                        figure("The goal"),
                        new Block.CheckHints("built", List.of("a hint"), 5)),
                Path.of("tree.md"),
                Optional.empty(),
                List.of(),
                List.of());
        Reading withFigures = new Reading(lesson, Map.of("app", "shop"), 0);

        assertThat(withFigures.isAtTask()).isTrue();
        assertThat(withFigures.page().plainText())
                .containsSubsequence("Why.", "Figure: The mechanism", "So.", "Figure: The goal");
        assertThat(withFigures.task().plainText()).isEqualTo("""
                ## Your turn

                Build this:

                Figure: The goal
                1. Before.
                   - /shop
                2. After.
                   - /shop is removed""");
    }

    @Test
    void theDetailsOfTheCheckAreOnlyNamedInTheStepOfTheTask() {
        for (Block last : List.of(example("zk ls /"), new Block.Prose("Then check it.", 2))) {
            Lesson lesson = new Lesson(
                    LessonId.of("a/b"),
                    "B",
                    List.of(
                            new Block.Prose("## Your turn\n\nBuild it.", 1),
                            last,
                            new Block.Details("It waits for ${root}.", 3),
                            new Block.CheckHints("built", List.of("a hint"), 4)),
                    Path.of("b.md"),
                    Optional.empty(),
                    List.of(),
                    List.of());
            Reading open = new Reading(lesson, Map.of("root", "/shop"), 0);

            assertThat(open.stepCount()).isOne();
            assertThat(List.of(open.page().plainText(), open.task().plainText()))
                    .allSatisfy(
                            text -> assertThat(text).contains("/task details").doesNotContain("It waits"));
            assertThat(Reading.details(open.lesson())).contains("## Details of the check\n\nIt waits for /shop.");
            assertThat(TaskText.withoutCheckDetails(lesson))
                    .startsWith("Build it.")
                    .doesNotContain("details", "It waits");
            assertThat(new TaskText(open.lesson(), "BSolution", "BTest", List.of()).markdown())
                    .endsWith("It waits for /shop.")
                    .doesNotContain("/task");
        }
    }

    private static Block figure(String title) {
        String text = title + "\n/${app}\n1. Before.\n2. After.\n   remove /${app}";
        return new Block.Figure(FigureParser.parse("tree", text).figure().orElseThrow(), 2);
    }

    @Test
    void everyBuiltInTaskBeginsAtYourTurn() {
        CourseContent content = CourseContent.in(Path.of(System.getProperty("quorumbook.home")));

        assertThat(content.syllabus().lessons())
                .filteredOn(id -> content.lab(id).isPresent())
                .isNotEmpty()
                .allSatisfy(id -> assertThat(new Reading(content.lesson(id), Map.of(), 0)
                                .task()
                                .plainText())
                        .startsWith("## Your turn"));
    }

    @Test
    void enterAloneReachesNeitherTheCheckNorTheExperimentOfAnUnansweredQuestion() {
        CourseContent content = CourseContent.in(Path.of(System.getProperty("quorumbook.home")));
        for (LessonId id : content.syllabus().lessons()) {
            content.lab(id).ifPresent(lab -> {
                Reading lesson = new Reading(content.lesson(id), lab.given(1).values(), 0);
                assertThat(answeredOnTheWayToTheCheck(lesson))
                        .as(id.toString())
                        .containsExactlyInAnyOrderElementsOf(lab.questions().keySet());
            });
        }
    }

    private static List<String> answeredOnTheWayToTheCheck(Reading lesson) {
        List<String> answered = new ArrayList<>();
        String offer = lesson.offered(answered::contains).orElseThrow();
        while (!offer.equals("/check")) {
            if (offer.startsWith("/predict ")) {
                answered.add(offer.substring("/predict ".length()).strip());
                lesson.entered(offer + "1");
            } else if (offer.equals("/next")) {
                assertThat(lesson.move(1)).isTrue();
            } else {
                Map<String, String> open = new HashMap<>(lesson.experiments());
                open.keySet().removeAll(answered);
                assertThat(open).doesNotContainValue(offer);
                lesson.entered(offer);
            }
            offer = lesson.offered(answered::contains).orElseThrow();
        }
        return answered;
    }

    @Test
    void aQuestionForAStepOfTheTaskIsNotAskedBeforeTheTask() {
        List<Block> questions = List.of(
                new Block.Predict("after-delete", "Which number?", 1),
                new Block.Predict("after-plain", "In step 2: which number?", 2));
        Reading lesson = new Reading(
                new Lesson(LessonId.of("a/b"), "B", questions, Path.of("b.md"), Optional.empty(), List.of(), List.of()),
                Map.of(),
                0);

        assertThat(lesson.offered(question -> false)).contains("/predict after-delete ");
        assertThat(lesson.offered("after-delete"::equals)).contains("/next");
    }

    @Test
    void onlyTheExamplesRightAfterAQuestionAreItsExperiment() {
        CourseContent content = CourseContent.in(Path.of(System.getProperty("quorumbook.home")));

        assertThat(content.syllabus().lessons().stream()
                        .flatMap(id -> new Reading(content.lesson(id), Map.of(), 0).experiments().keySet().stream()))
                .containsExactlyInAnyOrder("two-sets", "child-created", "child-deleted", "too-large");
    }
}
