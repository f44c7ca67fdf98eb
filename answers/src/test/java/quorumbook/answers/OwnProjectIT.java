package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.RuntimeChoice;
import quorumbook.lessons.LessonId;
import quorumbook.repl.file.Places;
import quorumbook.repl.page.CapturingScreen;
import quorumbook.repl.runtime.AppContext;
import quorumbook.repl.workbook.Workbook;
import quorumbook.repl.workbook.command.PromptConversation;

/** Compiles and runs the code of the lessons on leaving the lab, with no class of ours on the class path. */
class OwnProjectIT {
    private static final Pattern CLASS = Pattern.compile("(?s)```java\n(.*?public class (\\w+).*?)```");
    private static final Pattern DEPENDENCY =
            Pattern.compile("<dependency>\\s+.*\\s+<artifactId>(.*)<.*\\s+<version>(.*)<");
    private static final Pattern TRANSITIVE = Pattern.compile("(zookeeper-jute|netty|slf4j-api)-.*");
    private static final String PLACE_OF_SOLUTION = "// Your solution goes here.";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"zookeeper, created [/shop-, [shop-", "kafka, billed [2 books], orders:0:1"})
    void theProgramRunsAndThePromptSeesItsWrite(String track, String printed, String seenAtThePrompt) throws Exception {
        String classPath = compile(lessonOf(track), "");
        CapturingScreen screen = new CapturingScreen();
        try (AppContext app = AppContext.begin(new Places(Answers.HOME, folder, folder), RuntimeChoice.PROCESSES);
                Workbook workbook = Workbook.inMemory(app, Answers.BOOK, screen, () -> 1)) {
            workbook.navigator().open(LessonId.of(track + "/own-project"));
            PromptConversation dialogue = new PromptConversation(workbook);
            var examples = workbook.lesson().content().runs();
            dialogue.submit(examples.get(0).source());
            Cluster cluster = workbook.session().attempt().cluster();

            assertThat(run(classPath, track.equals("kafka") ? cluster.bootstrapServers() : cluster.connectString()))
                    .contains(printed);

            examples.stream()
                    .skip(1)
                    .takeWhile(example -> !screen.text().contains(seenAtThePrompt))
                    .forEach(example -> dialogue.submit(example.source()));
            assertThat(screen.text()).contains(seenAtThePrompt);
        }
    }

    static Stream<LessonId> programsOfTheCorePath() {
        return Answers.BOOK.exercises().stream()
                .filter(Answers.BOOK.syllabus().core()::contains)
                .filter(Answers.BOOK::asksForProgram);
    }

    @ParameterizedTest
    @MethodSource("programsOfTheCorePath")
    void aModelAnswerCompilesInTheProject(LessonId id) throws IOException {
        String withoutCommands = Answers.BOOK.answer(id).orElseThrow().replaceAll("(?m)^(/\\w|kafka-|zk ).*", "");

        compile(lessonOf(id.track()), withoutCommands);
    }

    private static String lessonOf(String track) throws IOException {
        return Files.readString(Answers.HOME.resolve("lessons/" + track + "/own-project.md"));
    }

    /** Returns the class path for running it. */
    private String compile(String lesson, String solution) throws IOException {
        assertThat(lesson).contains(PLACE_OF_SOLUTION);
        String classPath = folder + File.pathSeparator + libraries(lesson);
        String imports = solution.replaceAll("(?m)^(?!import ).*", "");
        String members = solution.replaceAll("(?m)^import .*", "");
        List<String> arguments = new ArrayList<>(List.of("--release", "17", "-encoding", "UTF-8", "-cp", classPath));
        for (MatchResult source : CLASS.matcher(lesson).results().toList()) {
            Path file = folder.resolve(source.group(2) + ".java");
            Files.writeString(file, imports + source.group(1).replace(PLACE_OF_SOLUTION, members));
            arguments.add(file.toString());
        }
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, null, errors, arguments.toArray(String[]::new));
        assertThat(status).as(errors.toString(Charset.defaultCharset())).isZero();
        return classPath;
    }

    /** The client that the lesson's pom names, which must have the version of the course, and the jars that it needs. */
    private static String libraries(String lesson) throws IOException {
        MatchResult dependency =
                DEPENDENCY.matcher(lesson).results().findFirst().orElseThrow();
        Path lib = Answers.HOME.resolve("repl/target/app/lib");
        Path client = lib.resolve(dependency.group(1) + "-" + dependency.group(2) + ".jar");
        assertThat(client).as("update the version in the lesson's pom").exists();
        try (Stream<Path> jars = Files.list(lib)) {
            return jars.filter(jar -> jar.equals(client)
                            || TRANSITIVE.matcher(jar.getFileName().toString()).matches())
                    .map(Path::toString)
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }

    private String run(String classPath, String servers) throws IOException, InterruptedException {
        Path output = folder.resolve("output");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process process = new ProcessBuilder(java, "-Dservers=" + servers, "-cp", classPath, "App")
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(3, TimeUnit.MINUTES))
                    .as("the program ends")
                    .isTrue();
            assertThat(process.exitValue()).as(Files.readString(output)).isZero();
            return Files.readString(output);
        } finally {
            process.destroyForcibly();
        }
    }
}
