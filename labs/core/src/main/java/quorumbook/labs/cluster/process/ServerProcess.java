package quorumbook.labs.cluster.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;
import quorumbook.labs.cluster.process.guard.Guard;
import quorumbook.labs.machine.FixedLocale;
import quorumbook.labs.machine.Suspension;
import quorumbook.labs.text.Texts;

/** One server's operating-system process. It exits when its standard input closes, so it cannot outlive this JVM. */
final class ServerProcess {
    /** Would speak to every JVM that we start: banners on its console, flags that contradict ours, foreign classes. */
    private static final List<String> FOREIGN =
            List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS", "CLASSPATH");

    private final Process process;
    private volatile Optional<Suspension> suspension = Optional.empty();

    private ServerProcess(Process process) {
        this.process = process;
    }

    /** Starts it in {@code folder}; what it prints, {@code console} keeps. */
    static ServerProcess start(List<String> command, Path folder, Path console) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(console.toFile()));
        Map<String, String> environment = builder.environment();
        FOREIGN.forEach(environment::remove);
        environment.putAll(FixedLocale.ENVIRONMENT);
        return new ServerProcess(builder.start());
    }

    static String java() {
        return Path.of(System.getProperty("java.home"), "bin", File.separatorChar == '\\' ? "java.exe" : "java")
                .toString();
    }

    long pid() {
        return process.pid();
    }

    ProcessHandle handle() {
        return process.toHandle();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    int exitCode() {
        return process.exitValue();
    }

    /**
     * Asks it to end in its own time. {@link Process#destroy} would let go of the rope as well, and the guard would not wait
     * for a broker that hands over what it leads.
     */
    void terminate() {
        if (process.supportsNormalTermination()) {
            process.toHandle().destroy();
            return;
        }
        // Windows has no SIGTERM, and destroy() kills there.
        try {
            process.getOutputStream().write(Guard.SHUT_DOWN);
            process.getOutputStream().flush();
        } catch (IOException e) {
            LoggerFactory.getLogger(ServerProcess.class).debug("Process {} has already ended.", pid(), e);
        }
    }

    void suspend() throws IOException, InterruptedException {
        suspension = Optional.of(Suspension.of(process));
        if (!process.isAlive()) {
            throw new IOException(Texts.of("it has ended"));
        }
    }

    void resume() throws IOException, InterruptedException {
        suspension.orElseThrow().resume();
    }

    void kill() {
        process.destroyForcibly();
    }

    /** Waits for its end; tells whether it came in time. */
    boolean awaitEnd(Duration patience) throws InterruptedException {
        return process.waitFor(patience.toNanos(), TimeUnit.NANOSECONDS);
    }
}
