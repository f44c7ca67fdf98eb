package quorumbook.repl.cli;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.io.Unexpected;
import quorumbook.lessons.LessonException;
import quorumbook.repl.cli.terminal.PlainScreen;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.course.CourseException;
import quorumbook.repl.file.Places;
import quorumbook.repl.file.SavedText;
import quorumbook.repl.grading.store.StoreException;
import quorumbook.repl.i18n.LanguageSetting;
import quorumbook.repl.i18n.Languages;
import quorumbook.repl.i18n.TranslationException;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.page.Screen;
import quorumbook.repl.proof.ProofException;

/** The root command of the command line. Without a sub-command it opens the prompt. */
@Command(
        name = "quorumbook",
        description = "Learn ZooKeeper and Kafka on real clusters, at one prompt.",
        synopsisSubcommandLabel = "[COMMAND]",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        subcommands = {
            CheckCli.class,
            GradeCli.class,
            WorkerCli.class,
            ClassroomCli.class,
            ReplayCli.class,
            ExportCli.class,
            ProveCli.class,
            NewCli.class,
            TranslateCli.class,
            SiteCli.class,
            DoctorCli.class,
            IdeCli.class,
            LabCli.class,
            PlayCli.class,
            BenchCli.class,
            CompletionCli.class
        },
        footer = {
            "",
            "Without a command, the workbook opens where you left it. To start the course",
            "again or to uninstall, see docs/learning/install.md."
        })
public final class Quorumbook implements Callable<Integer> {
    static final int USAGE = 3;
    static final int INFRASTRUCTURE_FAILURE = 4;

    private final Prompt prompt;

    @Mixin
    private final RuntimeOption runtime = new RuntimeOption();

    @Mixin
    private final ClassPathOption classPath = new ClassPathOption();

    @Spec
    private CommandLine.Model.CommandSpec ownSpec = CommandLine.Model.CommandSpec.create();

    @Option(
            names = "--course",
            paramLabel = "DIR",
            scope = CommandLine.ScopeType.INHERIT,
            description = "Use the course in this folder instead of the built-in one. Its Java runs with your rights.")
    private Optional<Path> course = Optional.empty();

    @Option(
            names = "--lang",
            paramLabel = "LANGUAGE",
            scope = CommandLine.ScopeType.INHERIT,
            description = "The language of lessons, pages and doctor: en or zh. Default: QUORUMBOOK_LANG.")
    private Optional<String> language = Optional.empty();

    @Mixin
    private final PageOption page = new PageOption();

    static PageOption pageOption(CommandLine.Model.CommandSpec spec) {
        return ((Quorumbook) spec.root().userObject()).page;
    }

    static Optional<String> language(CommandLine.Model.CommandSpec spec) {
        return ((Quorumbook) spec.root().userObject()).language;
    }

    /** The folder that {@code --course} names, before or after the sub-command. */
    static Optional<Path> course(CommandLine.Model.CommandSpec spec) {
        return ((Quorumbook) spec.root().userObject()).course;
    }

    static Prompt prompt(CommandLine.Model.CommandSpec spec) {
        return ((Quorumbook) spec.root().userObject()).prompt;
    }

    /** Loads the course that the command line selects, in the requested language. */
    static CourseContent loadCourse(CommandLine.Model.CommandSpec spec) {
        CourseContent content = CourseContent.of(Places.ofThisUser(), course(spec));
        return LanguageSetting.requested(language(spec), System.getenv())
                .map(content::withLanguage)
                .orElse(content);
    }

    /** Selects the language for reporting a failure that occurs before any command runs. Mistakes in the arguments are ignored. */
    public static void selectLanguage(String[] arguments, Prompt prompt) {
        CommandLine commandLine = commandLine(prompt);
        commandLine.getCommandSpec().parser().collectErrors(true);
        commandLine
                .getSubcommands()
                .values()
                .forEach(each -> each.getCommandSpec().parser().collectErrors(true));
        selectLanguage(commandLine.parseArgs(arguments).commandSpec());
    }

    /** Selects the language for all threads. Without a request, the saved or the system's language is used, but only in a terminal. */
    static void selectLanguage(CommandLine.Model.CommandSpec spec) {
        Places places = Places.ofThisUser();
        Languages languages =
                new Languages(Stream.concat(Stream.of(places.home().resolve("lessons")), course(spec).stream())
                        .toList());
        LanguageSetting.requested(language(spec), System.getenv())
                .or(() -> MachineChecks.hasTerminal()
                        ? Optional.of(new LanguageSetting(places.data()).preferred(languages, System.getenv()))
                        : Optional.empty())
                .ifPresent(name -> languages.load(name).select());
    }

    private Quorumbook(Prompt prompt) {
        this.prompt = prompt;
    }

    /** Runs the command line and returns the exit code; {@code prompt} is what runs without a sub-command. */
    public static int run(String[] arguments, Prompt prompt) {
        PlainScreen screen = PlainScreen.ofStandardStreams();
        CommandLine commandLine = commandLine(prompt);
        commandLine.setOut(new PrintWriter(new ScreenWriter(screen, Screen.Stream.OUT), true));
        commandLine.setErr(new PrintWriter(new ScreenWriter(screen, Screen.Stream.ERR), true));
        commandLine.setParameterExceptionHandler((usageError, given) -> {
            // Do not print the full usage, which would push the error message off the screen.
            PrintWriter err = usageError.getCommandLine().getErr();
            err.println(Usage.explain(usageError));
            err.println(usageError.getCommandLine().getCommandSpec().qualifiedName() + " --help says what it takes.");
            return USAGE;
        });
        commandLine.setExecutionExceptionHandler((failure, command, parsed) -> {
            command.getErr().println(Translator.current().text(errorMessage(failure)));
            return failure instanceof CourseException || failure instanceof TranslationException
                    ? USAGE
                    : INFRASTRUCTURE_FAILURE;
        });
        // This handles a failure that reaches neither handler above. Picocli's own exit code for such a failure would
        // be 1.
        commandLine.setExitCodeExceptionMapper(failure -> {
            commandLine.getErr().println(errorMessage(failure));
            return INFRASTRUCTURE_FAILURE;
        });
        return commandLine.execute(arguments);
    }

    static CommandLine commandLine(Prompt prompt) {
        CommandLine commandLine =
                new CommandLine(new Quorumbook(prompt)).registerConverter(Path.class, SavedText::path);
        // The --help of each sub-command lists --version too, so each sub-command needs a version provider.
        commandLine
                .getSubcommands()
                .values()
                .forEach(each -> each.getCommandSpec().versionProvider(new Version()));
        HelpPages.install(commandLine);
        return commandLine;
    }

    @Command(name = "help", description = "List the commands, or explain one.", mixinStandardHelpOptions = true)
    void help(
            @Parameters(arity = "0..1", paramLabel = "COMMAND", description = "The command to explain.")
                    Optional<String> name) {
        CommandLine command =
                name.isEmpty() ? ownSpec.commandLine() : ownSpec.subcommands().get(name.get());
        if (command == null) {
            throw Usage.wrong(ownSpec, Usage.unknownWordMessage(ownSpec, name.orElseThrow()));
        }
        command.usage(command.getOut());
    }

    @Command(
            name = "version",
            description = "Show the versions of Quorumbook and its servers.",
            mixinStandardHelpOptions = true)
    void version() {
        ownSpec.commandLine().printVersionHelp(ownSpec.commandLine().getOut());
    }

    private static String errorMessage(Throwable failure) {
        if (failure instanceof ClusterException
                || failure instanceof LessonException
                || failure instanceof StoreException
                || failure instanceof ProofException
                || failure instanceof CourseException
                || failure instanceof TranslationException) {
            Unexpected.logUnlessRefusal(failure);
            return String.valueOf(failure.getMessage());
        }
        return Unexpected.report(failure);
    }

    @Override
    public Integer call() {
        classPath.apply(ownSpec);
        return prompt.open(
                runtime.choice(),
                new Prompt.Start(
                        course,
                        Optional.empty(),
                        Optional.empty(),
                        language,
                        page.opensPage(ownSpec),
                        page.port(ownSpec)));
    }
}
