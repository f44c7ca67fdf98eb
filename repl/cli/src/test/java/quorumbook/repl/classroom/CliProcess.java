package quorumbook.repl.classroom;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import quorumbook.labs.await.Eventually;
import quorumbook.repl.classroom.protocol.Invitation;
import quorumbook.repl.testing.Checkout;

/** A sub-command in a process of its own, which runs in the given folder. */
final class CliProcess implements AutoCloseable {
    private final Process process;
    private final Path output;

    CliProcess(Path folder, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dquorumbook.home=" + Checkout.HOME,
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                "quorumbook.repl.Main"));
        command.addAll(List.of(arguments));
        output = Files.createTempFile(folder, "output", ".txt");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("QUORUMBOOK_STATE", folder.resolve("state").toString());
        builder.environment().put("QUORUMBOOK_DATA", folder.resolve("data").toString());
        builder.environment().put("QUORUMBOOK_RUNTIME", "processes");
        process = builder.start();
    }

    String output() throws IOException {
        return Files.readString(output).replaceAll("\\s+", " ");
    }

    Invitation invitation() throws IOException, InterruptedException {
        return Invitation.parse(printed("/join (\\S+) NAME"));
    }

    URI page() throws IOException, InterruptedException {
        return URI.create(printed("(http://\\S+) "));
    }

    private String printed(String pattern) throws IOException, InterruptedException {
        Eventually.holds(
                Duration.ofMinutes(3),
                () -> !process.isAlive()
                        || Pattern.compile(pattern).matcher(output()).find());
        Matcher found = Pattern.compile(pattern).matcher(output());
        assertThat(found.find()).as(output()).isTrue();
        return found.group(1);
    }

    int exitCode() throws IOException, InterruptedException {
        assertThat(process.waitFor(3, TimeUnit.MINUTES)).as(output()).isTrue();
        return process.exitValue();
    }

    /** SIGKILL. */
    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    @Override
    public void close() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(30, TimeUnit.SECONDS)) {
            kill();
        }
    }
}
