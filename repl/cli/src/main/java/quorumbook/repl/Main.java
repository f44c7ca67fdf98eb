package quorumbook.repl;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.RuntimeChoice;
import quorumbook.labs.io.Unexpected;
import quorumbook.labs.machine.FixedLocale;
import quorumbook.lessons.LessonException;
import quorumbook.repl.cli.Prompt;
import quorumbook.repl.cli.Quorumbook;
import quorumbook.repl.cli.terminal.LogSetup;
import quorumbook.repl.cli.terminal.PlainScreen;
import quorumbook.repl.file.Places;
import quorumbook.repl.file.PrivateFiles;
import quorumbook.repl.i18n.TranslationException;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;

/** The entry point. It opens the prompt or runs one of the launcher's hidden commands itself, and leaves all else to the parser. */
public final class Main {
    static final int INFRASTRUCTURE_FAILURE = 4;
    private static final int USAGE = 3;

    private Main() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        // The JVM would exit with 1 for an uncaught error, and that code means that a check has failed.
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> reportCrashAndExit(failure));
        FixedLocale.applyToThisJvm();
        System.exit(run(arguments));
    }

    private static void reportCrashAndExit(Throwable failure) {
        try {
            String bugReportRequest = Unexpected.logged(failure);
            PlainScreen.ofStandardStreams().stream(
                    Screen.Stream.ERR, "Quorumbook has crashed: " + failure + ". " + bugReportRequest + "\n");
        } finally {
            System.exit(INFRASTRUCTURE_FAILURE);
        }
    }

    private static void startLog(String level, String[] arguments) {
        try {
            LogSetup.start(Places.ofThisUser().state(), level);
        } catch (ClusterException e) {
            Quorumbook.selectLanguage(arguments, PromptLauncher::open);
            throw e;
        }
    }

    /** Done for every command of a user, because many of them write to the folder, and an earlier release may have left it open. */
    private static void makeDataFolderPrivate() {
        try {
            PrivateFiles.folderUnlessShared(Places.ofThisUser().data());
        } catch (IOException e) {
            // A command that needs the folder tells the user.
            LoggerFactory.getLogger(Main.class).info("The data folder cannot be created.", e);
        }
    }

    private static int run(String[] arguments) throws IOException, InterruptedException {
        try {
            if (arguments.length > 1 && arguments[0].equals(Training.COMMAND)) {
                return Training.run(List.of(arguments).subList(1, arguments.length));
            }
            if (arguments.length > 0 && arguments[0].equals(BuildCheck.COMMAND)) {
                return BuildCheck.run(Path.of(System.getProperty("quorumbook.home", ".")));
            }
            Optional<String> level = LogSetup.level(System.getenv());
            if (level.isEmpty()) {
                PlainScreen.ofStandardStreams().stream(
                        Screen.Stream.ERR, LogSetup.invalidLevelMessage(System.getenv()) + "\n");
                return USAGE;
            }
            startLog(level.get(), arguments);
            makeDataFolderPrivate();
            LogSetup.reportUncaughtTo(
                    message -> PlainScreen.ofStandardStreams().stream(Screen.Stream.ERR, message + "\n"));
            Optional<RuntimeChoice> choice =
                    RuntimeChoice.named(System.getenv().getOrDefault("QUORUMBOOK_RUNTIME", "auto"));
            // Skip the parser if possible, because loading it delays the first prompt. An invalid runtime goes to the
            // parser, which reports it.
            return arguments.length == 0 && choice.isPresent()
                    ? PromptLauncher.open(
                            choice.get(),
                            new Prompt.Start(
                                    Optional.empty(),
                                    Optional.empty(),
                                    Optional.empty(),
                                    Optional.empty(),
                                    false,
                                    Optional.empty()))
                    : Quorumbook.run(arguments, PromptLauncher::open);
        } catch (ClusterException | LessonException | TranslationException e) {
            Unexpected.logUnlessRefusal(e);
            PlainScreen.ofStandardStreams().show(Page.of(Span.bad(String.valueOf(e.getMessage()))));
            return e instanceof TranslationException ? USAGE : INFRASTRUCTURE_FAILURE;
        }
    }
}
