package quorumbook.repl.classroom;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.RuntimeChoice;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.lessons.LessonId;
import quorumbook.repl.file.Places;
import quorumbook.repl.grading.export.AutograderZip;
import quorumbook.repl.ide.IdeProject;
import quorumbook.repl.page.CapturingScreen;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.runtime.AppContext;
import quorumbook.repl.testing.Checkout;
import quorumbook.repl.workbook.Journal;
import quorumbook.repl.workbook.Workbook;
import quorumbook.repl.workbook.command.PromptConversation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Follows a right program from where it is written to its points, by {@code grade} and by the exported autograder. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the exported scripts are for Gradescope's Linux image")
class EveryWayToHandInIT {
    private static final LessonId EXERCISE = LessonId.of("zookeeper/java-client");
    private static final Path ANSWERS = Checkout.HOME.resolve("answers");
    private static final String CLASS = "project/src/main/java/zookeeper/JavaClientSolution.java";

    @TempDir
    Path folder;

    /** The page's editor saves the program's file, and its button types {@code /check}. */
    enum Writing {
        PROMPT,
        PROGRAM_FILE,
        WATCH,
        IDE_TESTS
    }

    @ParameterizedTest
    @EnumSource
    void earnsFullPointsHoweverItIsHandedIn(Writing writing) throws Exception {
        GradescopeContainer gradescope = gradescope("--exercise", "java-client");
        Map<String, Path> uploads = solveAndHandIn(writing);

        for (Map.Entry<String, Path> each : uploads.entrySet()) {
            assertThat(pointsOfGrade(each.getValue())).as(each.getKey()).isEqualTo(10);
            assertThat(points(gradescope.grade(
                            each.getValue(), JsonMapper.shared().createObjectNode())))
                    .as(each.getKey())
                    .isEqualTo(10);
        }
    }

    @Test
    @Tag("ci")
    void aPassInTheIdeEarnsFullPointsInAZipOfTheParentFolder() throws Exception {
        Path zip = solveAndHandIn(Writing.IDE_TESTS).get("zip");

        JsonNode results = gradescope("--exercise", "java-client,tree")
                .grade(zip, JsonMapper.shared().createObjectNode());

        assertThat(points(results)).as(results.toString()).isEqualTo(10);
        assertThat(results.path("output").asString())
                .contains("tree.jsh", "week 1/submission/zookeeper/java-client.jsh");
        assertThat(folder.resolve("autograder/source/quorumbook/answers")).doesNotExist();
        assertThat(Files.size(folder.resolve("autograder.zip"))).isLessThan(AutograderZip.UPLOAD_LIMIT);
    }

    @Test
    void aLateSubmissionLosesByTheTermsRuleAndNeverLowersTheScore() throws Exception {
        Files.writeString(folder.resolve("term.yaml"), """
                assignments:
                  - name: week-1
                    exercises: [tree]
                    due: 2027-03-08 23:59 America/Denver
                    late: 10% per day
                    extensions: {cy@example.com: 2027-03-10 23:59}
                """);
        GradescopeContainer gradescope = gradescope("--term", "term.yaml", "--assignment", "week-1");
        Path right = ANSWERS.resolve("zookeeper/tree/answer.jsh");
        Path wrong = Files.writeString(folder.resolve("tree.jsh"), "zk deleteall $root/$old\n");
        Path nothing = Files.writeString(folder.resolve("notes.png"), "");
        Student ana = new Student(gradescope, "ana@example.com", 8);

        double partial = ana.submit(wrong, 5);
        assertThat(partial).isStrictlyBetween(0.0, 8.0);
        assertThat(ana.submit(right, 6)).as("better").isEqualTo(10);
        assertThat(ana.submit(wrong, 7)).as("worse").isEqualTo(partial);
        assertThat(ana.submit(nothing, 9)).as("late and empty").isEqualTo(partial);
        assertThat(ana.submit(right, 10)).as("two days late").isEqualTo(8);
        assertThat(ana.submit(right, 12)).as("four days late").isEqualTo(8);
        assertThat(new Student(gradescope, "ben@example.com", 9).submit(right, 10))
                .as("the site's extension")
                .isEqualTo(9);
        assertThat(new Student(gradescope, "cy@example.com", 8).submit(right, 10))
                .as("the term's extension")
                .isEqualTo(10);
    }

    /** Keeps the metadata as Gradescope does. Times are days of March. */
    private static final class Student {
        private final GradescopeContainer gradescope;
        private final ObjectNode metadata = JsonMapper.shared().createObjectNode();

        Student(GradescopeContainer gradescope, String email, int ownDueDay) {
            this.gradescope = gradescope;
            metadata.putObject("assignment").put("due_date", time(8, "23:59")).put("total_points", "10.0");
            ObjectNode user =
                    metadata.putArray("users").addObject().put("email", email).put("name", "A Student");
            user.putObject("assignment").put("due_date", time(ownDueDay, "23:59"));
        }

        double submit(Path file, int day) throws Exception {
            JsonNode results = gradescope.grade(file, metadata.put("created_at", time(day, "12:00")));
            ArrayNode previous = metadata.withArrayProperty("previous_submissions");
            previous.forEach(each -> ((ObjectNode) each).remove("results"));
            previous.addObject().put("score", points(results)).set("results", results);
            return points(results);
        }

        private static String time(int day, String clock) {
            return "2027-03-%02dT%s:00.000000-07:00".formatted(day, clock);
        }
    }

    private GradescopeContainer gradescope(String... options) throws Exception {
        run(Stream.concat(Stream.of("export", "gradescope", "autograder.zip"), Stream.of(options))
                .toArray(String[]::new));
        return GradescopeContainer.build(folder.resolve("autograder.zip"), folder.resolve("autograder"));
    }

    private double pointsOfGrade(Path upload) throws Exception {
        Path out = Files.createTempDirectory(folder, "grades");
        run(
                "grade",
                upload.toString(),
                "--one",
                "--exercise",
                "java-client",
                "--trust",
                "--format",
                "gradescope",
                "--out",
                out.toString());
        try (Stream<Path> files = Files.walk(out.resolve("gradescope"))) {
            return points(JsonMapper.shared()
                    .readTree(files.filter(each -> each.endsWith("results.json"))
                            .findFirst()
                            .orElseThrow()));
        }
    }

    private static double points(JsonNode results) {
        return results.path("score").asDouble();
    }

    /** Returns what a student could upload, by the way of handing it in. */
    private Map<String, Path> solveAndHandIn(Writing writing) throws Exception {
        Map<String, Path> uploads = new LinkedHashMap<>();
        Path data = folder.resolve("data");
        CapturingScreen screen = new CapturingScreen();
        try (LocalClass teacher = new LocalClass(folder.resolve("class"));
                AppContext app = AppContext.begin(new Places(Checkout.HOME, data, data), RuntimeChoice.PROCESSES);
                Workbook workbook = new Workbook(
                        app,
                        Checkout.BOOK,
                        screen,
                        Optional.of(Journal.at(data.resolve("progress.journal"))),
                        () -> 1,
                        app::clusters);
                PromptConversation prompt = new PromptConversation(workbook)) {
            workbook.navigator().open(writing == Writing.IDE_TESTS ? LessonId.of("welcome/first-steps") : EXERCISE);
            solve(writing, workbook, prompt, screen);
            prompt.submit("/submit \"" + folder.resolve("work/week 1/submission") + "\"");
            prompt.submit("/join " + teacher.invitation() + " Ana");
            prompt.submit("/submit --class");
            assertThat(screen.text()).contains("Handed in: " + EXERCISE);
            uploads.put("class", teacher.submissions().resolve("Ana"));
        }
        uploads.put("folder", folder.resolve("work/week 1/submission"));
        try (FileSystem zip = FileSystems.newFileSystem(folder.resolve("work.zip"), Map.of("create", "true"))) {
            GradescopeContainer.copy(folder.resolve("work"), zip.getPath("/"));
        }
        uploads.put("zip", folder.resolve("work.zip"));
        if (Files.exists(folder.resolve(CLASS))) {
            uploads.put("project", folder.resolve("project"));
        }
        return uploads;
    }

    private void solve(Writing writing, Workbook workbook, PromptConversation prompt, CapturingScreen screen)
            throws Exception {
        String answer = Files.readString(ANSWERS.resolve(EXERCISE + "/answer.jsh"));
        switch (writing) {
            case PROMPT -> prompt.submitAll(answer + "\n/check");
            case PROGRAM_FILE -> {
                AtomicFiles.write(workbook.openProgram().orElseThrow().file().path(), answer);
                prompt.submit("/check");
            }
            case WATCH -> {
                Path file = writeProject(answer);
                CompletableFuture<InputResult> watching =
                        CompletableFuture.supplyAsync(() -> prompt.submit("/watch " + file));
                assertThat(Eventually.holds(
                                Duration.ofMinutes(3),
                                () -> workbook.solutions().of(EXERCISE).isPresent()))
                        .as(screen.text())
                        .isTrue();
                Eventually.holds(Duration.ofMinutes(3), () -> {
                    prompt.interrupt();
                    return watching.isDone();
                });
            }
            // The project's tests run this command.
            case IDE_TESTS ->
                run("check", EXERCISE.toString(), writeProject(answer).toString(), "--results", "results");
        }
    }

    /** The solution uses a second file. */
    private Path writeProject(String answer) throws IOException {
        new IdeProject(folder.resolve("project")).write(Checkout.BOOK, Checkout.HOME);
        Path file = folder.resolve(CLASS);
        Files.writeString(file.resolveSibling("Utf8.java"), """
                package zookeeper;

                class Utf8 {
                    static final java.nio.charset.Charset CHARSET = java.nio.charset.StandardCharsets.UTF_8;
                }
                """);
        String body = answer.replace("StandardCharsets.UTF_8", "Utf8.CHARSET");
        return Files.writeString(
                file,
                Files.readString(file)
                        .replaceFirst("(?s)(public class JavaClientSolution \\{).*", "$1\n" + body + "}\n"));
    }

    private void run(String... arguments) throws Exception {
        try (CliProcess command = new CliProcess(folder, arguments)) {
            assertThat(command.exitCode()).as(command.output()).isZero();
        }
    }
}
