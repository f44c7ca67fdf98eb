package quorumbook.answers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs the command line in a JVM of its own, with servers as processes. */
final class CommandProcess {
    private CommandProcess() {}

    /** Returns both output streams. */
    static String run(Path folder, int expectedExitCode, String... arguments) throws IOException, InterruptedException {
        return run(folder, List.of(expectedExitCode), arguments);
    }

    static String run(Path folder, List<Integer> exitCodes, String... arguments)
            throws IOException, InterruptedException {
        return run(folder, Map.of(), exitCodes, arguments);
    }

    static String run(Path folder, Map<String, String> environment, List<Integer> exitCodes, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dfile.encoding=UTF-8",
                "-Dquorumbook.home=" + Answers.HOME,
                "-cp",
                System.getProperty("java.class.path"),
                quorumbook.repl.Main.class.getName()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().put("QUORUMBOOK_RUNTIME", "processes");
        builder.environment().putAll(environment);
        Process process = builder.start();
        try {
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertThat(process.waitFor()).as(output).isIn(exitCodes);
            return output;
        } finally {
            process.destroy();
        }
    }
}
