package quorumbook.repl.grading.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/teaching/grading.md, and compares their output with what that page shows. */
@Tag("ci")
class SampleClassIT {
    private static final Path HOME = Path.of(System.getProperty("quorumbook.home"));

    @TempDir
    private Path folder;

    @Test
    void theSampleGetsThePointsThatTheManualShows() throws Exception {
        List<String> sessions = blocks("console");
        String command = sessions.get(0).lines().findFirst().orElseThrow().substring("$ ".length());
        assertThat(Files.readString(HOME.resolve("README.md"))).contains(command);

        runAndCompare(sessions.get(0));
        assertThat(Files.readString(folder.resolve("sample-grades/index.html")))
                .contains("data-watch-for-children", "always-creates");

        Files.writeString(
                folder.resolve("sample-grades/overrides.csv"), blocks("csv").get(0));
        runAndCompare(sessions.get(1));
    }

    private void runAndCompare(String session) throws Exception {
        String[] commandAndOutput = session.split("\n", 2);
        String[] arguments = Stream.of(
                        commandAndOutput[0].replace("$ ./quorumbook ", "").split(" "))
                .map(word -> word.startsWith("docs/") ? HOME.resolve(word).toString() : word)
                .map(word -> word.equals("sample-grades") ? folder.resolve(word).toString() : word)
                .toArray(String[]::new);
        GradeProcess grade = GradeProcess.start(folder, arguments);

        assertThat(grade.exitCode()).isZero();
        // A long path may be wrapped anywhere.
        assertThat(withoutSpaces(grade.said()).replace(withoutSpaces(folder + "/"), ""))
                .contains(withoutSpaces(commandAndOutput[1]).split("…"));
    }

    private static String withoutSpaces(String text) {
        return text.replaceAll("\\s", "");
    }

    private static List<String> blocks(String language) throws Exception {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(HOME.resolve("docs/teaching/grading.md")))
                .results()
                .map(block -> block.group(1))
                .toList();
    }
}
