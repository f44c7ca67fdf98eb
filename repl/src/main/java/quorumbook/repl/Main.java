package quorumbook.repl;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.LoggerFactory;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.RuntimeChoice;
import quorumbook.lessons.LessonException;
import quorumbook.repl.cli.Prompt;
import quorumbook.repl.cli.Quorumbook;
import quorumbook.repl.cli.terminal.PlainScreen;
import quorumbook.repl.file.Places;
import quorumbook.repl.i18n.TranslationException;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;

/** Where the program begins: the prompt at once if nothing else is asked for, else the command line. */
public final class Main {
    static final int TROUBLE = 4;
    private static final int USAGE = 3;

    private Main() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        // The JVM would exit with 1 for an uncaught error, and that code means that a check has failed.
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> crashed(failure));
        // Exercises format names and addresses with %d, which gives other digits in an Arabic or Persian locale.
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        System.exit(run(arguments));
    }

    private static void crashed(Throwable failure) {
        try {
            PlainScreen.ofStandardStreams().stream(
                    Screen.Stream.ERR, "Quorumbook has crashed: " + failure + ". Please report it.\n");
            LoggerFactory.getLogger(Main.class).error("crashed", failure);
        } finally {
            System.exit(TROUBLE);
        }
    }

    private static int run(String[] arguments) throws IOException, InterruptedException {
        try {
            if (arguments.length > 1 && arguments[0].equals(Training.COMMAND)) {
                return Training.run(List.of(arguments).subList(1, arguments.length));
            }
            if (arguments.length > 0 && arguments[0].equals(Built.COMMAND)) {
                return Built.run(Path.of(System.getProperty("quorumbook.home", ".")));
            }
            logToFile(Places.ofThisUser().state());
            Optional<RuntimeChoice> choice =
                    RuntimeChoice.named(System.getenv().getOrDefault("QUORUMBOOK_RUNTIME", "auto"));
            // The command line would slow the first prompt; it also knows what to say of a word that is no runtime.
            return arguments.length == 0 && choice.isPresent()
                    ? PromptLauncher.open(
                            choice.get(), new Prompt.Start(Optional.empty(), Optional.empty(), Optional.empty()))
                    : Quorumbook.run(arguments, PromptLauncher::open);
        } catch (ClusterException | LessonException | TranslationException e) {
            PlainScreen.ofStandardStreams().show(Page.of(Span.bad(String.valueOf(e.getMessage()))));
            return e instanceof TranslationException ? USAGE : TROUBLE;
        }
    }

    /** What libraries log must not reach the screen; must run before the first of them is loaded. */
    private static void logToFile(Path state) {
        try {
            Files.createDirectories(state);
        } catch (IOException e) {
            throw new ClusterException(
                    "Cannot write to " + state + " (" + e.getMessage() + "). Free some space there, or set "
                            + "QUORUMBOOK_STATE to a folder that you can write to.",
                    e);
        }
        // Named, so that slf4j does not open every jar in search of it.
        System.setProperty("slf4j.provider", "org.slf4j.simple.SimpleServiceProvider");
        System.setProperty("slf4j.internal.verbosity", "WARN");
        System.setProperty(
                "org.slf4j.simpleLogger.logFile", state.resolve("workbook.log").toString());
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn");
    }
}
