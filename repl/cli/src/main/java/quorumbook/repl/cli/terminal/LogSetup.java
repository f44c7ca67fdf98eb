package quorumbook.repl.cli.terminal;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.io.Unexpected;
import quorumbook.labs.machine.Platform;
import quorumbook.labs.text.Texts;
import quorumbook.repl.file.PrivateFiles;
import quorumbook.repl.file.RollingLog;

/** Sends what Quorumbook and its libraries log to {@code workbook.log}, so that it does not reach the terminal. */
public final class LogSetup {
    private static final String VARIABLE = "QUORUMBOOK_LOG";
    private static final List<String> LEVELS = List.of("error", "warn", "info", "debug", "trace");
    private static final String PROPERTY_PREFIX = "org.slf4j.simpleLogger.";

    /** Only these loggers log more detail than {@code info}. Other libraries would log HTTP headers, which hold tokens and passwords. */
    private static final List<String> DETAILED_LOGGERS =
            List.of("quorumbook", "org.apache.kafka", "org.apache.zookeeper");

    private LogSetup() {}

    /** Returns the level that {@code QUORUMBOOK_LOG} sets, "warn" by default. Empty if the value is not a level. */
    public static Optional<String> level(Map<String, String> environment) {
        String value = environment.getOrDefault(VARIABLE, "").strip().toLowerCase(Locale.ROOT);
        return Optional.of(value.isEmpty() ? "warn" : value).filter(LEVELS::contains);
    }

    public static String invalidLevelMessage(Map<String, String> environment) {
        return Texts.of(
                "{0} is '{1}', which is not a log level. Set it to one of {2}, or unset it.",
                VARIABLE, environment.get(VARIABLE), LEVELS);
    }

    /** Starts logging to a file in {@code folder}, and makes that folder private. Must run before the first logger is created. */
    public static void start(Path folder, String level) {
        if (!Platform.canPassToJava(folder)) {
            // Servers and the learner's JVM have jars of this folder on their class path.
            throw new ClusterException(Texts.of(
                    "Java cannot use the folder {0}, because the system locale of Windows lacks some of its characters. Set QUORUMBOOK_STATE to a folder with English letters, such as C:\\quorumbook-state.",
                    folder));
        }
        RollingLog log = new RollingLog(folder, RollingLog.MAX_FILE_BYTES);
        try {
            PrivateFiles.folderUnlessShared(folder);
        } catch (IOException e) {
            throw new ClusterException(
                    Texts.of(
                            "Cannot write to {0} ({1}). Free some space there, or set QUORUMBOOK_STATE to a folder that you can write to.",
                            folder, e.getMessage()),
                    e);
        }
        System.setProperty(Unexpected.LOG_PROPERTY, log.file().toString());
        // Name the provider, so that slf4j does not open every jar to find it.
        System.setProperty("slf4j.provider", "org.slf4j.simple.SimpleServiceProvider");
        System.setProperty("slf4j.internal.verbosity", "WARN");
        System.setProperty(
                PROPERTY_PREFIX + "defaultLogLevel",
                LEVELS.get(Math.min(LEVELS.indexOf(level), LEVELS.indexOf("info"))));
        DETAILED_LOGGERS.forEach(name -> System.setProperty(PROPERTY_PREFIX + "log." + name, level));
        // slf4j-simple would truncate a log file. So let slf4j cache System.err, and point System.err to the log while
        // slf4j starts.
        System.setProperty(PROPERTY_PREFIX + "cacheOutputStream", "true");
        PrintStream standardError = System.err;
        PrintStream stream = new PrintStream(log, false, StandardCharsets.UTF_8);
        stream.flush(); // creates the file, so that every bug report can have it
        System.setErr(stream);
        try {
            LoggerFactory.getLogger(LogSetup.class).info("Started on Java {}", Runtime.version());
        } finally {
            System.setErr(standardError);
        }
    }

    /**
     * Logs each later exception that kills a background thread, and passes its message to {@code show}. After a bug in a check,
     * {@code show} also gets the log's path.
     */
    public static void reportUncaughtTo(Consumer<String> show) {
        Unexpected.showPathsTo(show);
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            if (isBrokenContainerInput(thread, failure)) {
                LoggerFactory.getLogger(LogSetup.class)
                        .warn("A container has ended while its input was being written.", failure);
            } else {
                show.accept(Unexpected.report(failure));
            }
        });
    }

    /** Whether this is a failed write to a container, which docker-java does not catch. The output's reader notices the exit anyway. */
    private static boolean isBrokenContainerInput(Thread thread, Throwable failure) {
        return thread.getName().startsWith("docker-java-httpclient5-hijacking-stream")
                && failure.getCause() instanceof IOException;
    }
}
