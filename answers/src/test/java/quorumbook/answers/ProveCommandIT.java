package quorumbook.answers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.repl.Main;

/** {@code quorumbook prove} as an author uses it, in a project with answers of its own. */
@Tag("ci")
class ProveCommandIT {
    @TempDir
    Path home;

    @Test
    void recordsReplaysAndNoticesWhatIsStaleOrNotAsDeclared() throws Exception {
        copyLessonsWithoutQuestions();
        Files.createSymbolicLink(home.resolve("labs"), Answers.HOME.resolve("labs"));
        String right = Files.readString(Answers.FOLDER.resolve("zookeeper/tree/answer.jsh"));
        Path folder = home.resolve("answers/zookeeper/tree");
        AtomicFiles.write(folder.resolve("answer.jsh"), right);
        Path wrong = AtomicFiles.write(folder.resolve("wrong/idle.jsh"), "// caught by: old-branch-is-gone\n");

        assertThat(prove(0, "--record", "--approve")).contains("3 answers: 3 as declared.");
        assertThat(folder.resolve("wrong/idle.page.txt")).content(UTF_8).contains("still there:");
        assertThat(prove(0, "--replay")).contains("3 answers: 3 as declared.");

        AtomicFiles.write(wrong, "// caught by: old-branch-is-gone\n" + right);
        assertThat(prove(1, "--replay")).contains("./quorumbook prove zookeeper/tree --record --stale");
        assertThat(prove(1, "--record", "--stale")).contains("The verdict is pass, not fail.", "1 answer: 0 as");
        assertThat(prove(3, "--answer", "idel")).contains("There is no answer 'idel'");
    }

    /** The blocks at the end of a lesson name answers that this project does not have. */
    private void copyLessonsWithoutQuestions() throws IOException {
        Path lessons = Answers.HOME.resolve("lessons");
        AtomicFiles.write(home.resolve("lessons/syllabus.yaml"), Files.readString(lessons.resolve("syllabus.yaml")));
        for (String track : List.of("welcome", "zookeeper", "kafka")) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(lessons.resolve(track), "*.md")) {
                for (Path file : files) {
                    String text = Files.readString(file).split("(?m)^```(quiz|compare) ", 2)[0];
                    AtomicFiles.write(home.resolve(Answers.HOME.relativize(file)), text);
                }
            }
        }
    }

    private String prove(int expectedExitCode, String... options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dfile.encoding=UTF-8",
                "-Dquorumbook.home=" + home,
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "prove",
                "tree",
                "--runtime=processes"));
        command.addAll(List.of(options));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertThat(process.waitFor()).as(output).isEqualTo(expectedExitCode);
            return output;
        } finally {
            process.destroy();
        }
    }
}
