package quorumbook.repl.cli;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import quorumbook.labs.text.Texts;
import quorumbook.repl.classroom.protocol.Invitation;
import quorumbook.repl.classroom.room.ClassFolder;
import quorumbook.repl.classroom.room.Curriculum;
import quorumbook.repl.classroom.room.TermFiles;
import quorumbook.repl.classroom.server.ClassroomServer;
import quorumbook.repl.cli.terminal.PlainScreen;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.net.ListenOptions;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;

/** The command {@code classroom}: runs the teacher's side of a class until the process is stopped. */
@Command(
        name = "classroom",
        description = "Run a class: follow the learners live, and collect their work.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Prints an invitation for /join and the address of your page, and runs until",
            "Ctrl-C. The same command continues the same class."
        })
final class ClassroomCli implements Callable<Integer> {
    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "The folder of this class: its keys, progress and submissions (default: classroom).")
    private Path folder = Path.of("classroom");

    @Option(
            names = "--listen",
            paramLabel = "ADDRESS",
            description = "Accept learners at this address of this machine; 0.0.0.0 means all. Without it, only"
                    + " workbooks on this machine can join.")
    private String listen = "127.0.0.1";

    @Option(
            names = "--port",
            paramLabel = "N",
            description = "The port for learners; 0 picks a free one (default: the last one, at first "
                    + Invitation.DEFAULT_PORT + ").")
    private Optional<Integer> port = Optional.empty();

    @Option(
            names = "--advertise",
            paramLabel = "HOST",
            description = "The name or address in the invitation, if learners reach this machine by another one.")
    private Optional<String> advertise = Optional.empty();

    @Option(
            names = "--roster",
            paramLabel = "FILE",
            description = "The students, as for grade. Your page shows who has not joined.")
    private Optional<Path> roster = Optional.empty();

    @Option(
            names = "--term",
            paramLabel = "FILE",
            description = "The assignments with their due times, as for grade. Learners see them in /lessons.")
    private Optional<Path> term = Optional.empty();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws InterruptedException {
        Quorumbook.selectLanguage(spec);
        ListenOptions options = ListenArguments.parse(listen, port, advertise, spec);
        CourseContent content = Quorumbook.loadCourse(spec);
        Curriculum curriculum = Curriculum.of(content);
        TermFiles files = Usage.checked(spec, () -> new TermFiles(roster, term, content));
        Screen screen = PlainScreen.ofStandardStreams();
        // Print on a separate thread, so that a paused terminal does not block a hand-in.
        ExecutorService printer = Executors.newSingleThreadExecutor();
        try {
            if (!ClassFolder.isUsable(folder)) {
                throw Usage.wrong(
                        spec, folder + " exists and is not a class's folder. Name a new or empty folder with --dir.");
            }
            try (ClassroomServer server = new ClassroomServer(
                    folder,
                    curriculum,
                    files,
                    options,
                    InstantSource.system(),
                    warning -> screen.show(Page.of(Span.warning(warning))),
                    notification -> printer.execute(() -> screen.show(Page.of(Span.plain(notification)))))) {
                screen.stream(Screen.Stream.OUT, instructions(server, options));
                // Wait until the process is killed. Every acknowledged request is already on the disk, so no signal
                // handler is needed.
                new CountDownLatch(1).await();
                return 0;
            }
        } catch (IOException e) {
            // The JDK's own messages are often only the name of a file.
            String reason = e instanceof FileSystemException
                    ? Texts.of("{0}. Name a folder that you can write to with --dir", e)
                    : e.getMessage();
            screen.stream(Screen.Stream.ERR, Texts.of("The class in {0} cannot start: {1}.\n", folder, reason));
            return Quorumbook.INFRASTRUCTURE_FAILURE;
        } finally {
            printer.shutdown();
        }
    }

    /** Returns the instructions for the teacher. They are plain text, because a {@code Page} would wrap the lines that people copy. */
    private String instructions(ClassroomServer server, ListenOptions options) throws IOException {
        String language = Translator.current().isEnglish()
                ? ""
                : " --lang " + Translator.current().language();
        String sharedOptions = option("--course", Quorumbook.course(spec))
                + option("--roster", roster)
                + option("--term", term)
                + language;
        return Texts.of(
                """
                Learners type:
                  /join {0} NAME
                Your page (keep its address to yourself):
                  {1}
                To grade what is handed in:
                  quorumbook grade {2}{3}

                {4}Ctrl-C ends the class. The same command continues it.
                """,
                server.invitation(),
                server.page(),
                ShellWord.of(server.submissions()),
                sharedOptions,
                networkAdvice(options));
    }

    private static String option(String name, Optional<Path> value) {
        return value.map(path -> " " + name + " " + ShellWord.of(path)).orElse("");
    }

    private static String networkAdvice(ListenOptions options) throws IOException {
        if (options.advertise().isPresent()) {
            return "";
        }
        if (options.address().isLoopbackAddress()) {
            return "Only workbooks on this machine can join. For a network, add --listen 0.0.0.0.\n";
        }
        return ListenArguments.connectionAdvice(options, "learners");
    }
}
