package quorumbook.repl.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import quorumbook.labs.machine.Platform;
import quorumbook.repl.cli.terminal.PlainScreen;
import quorumbook.repl.course.CourseTemplate;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;

/** The command {@code new}: writes a small course that a teacher can extend. */
@Command(
        name = "new",
        description = "Write a small working course of your own, to edit and extend.",
        mixinStandardHelpOptions = true,
        footer = {"", "Exit codes: 0 written, 3 wrong usage or the folder is not empty."})
final class NewCli implements Callable<Integer> {
    @Parameters(paramLabel = "DIR", description = "A new or empty folder.")
    private Path folder = Path.of("");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        Page.Builder page = Page.builder();
        try {
            requireEmpty();
            CourseTemplate.write(folder).forEach(file -> page.line(Span.faint(file.toString())));
        } catch (IOException e) {
            throw Usage.wrong(
                    spec,
                    "Cannot write to %s (%s). Name a folder that can be created or written to.".formatted(folder, e));
        }
        String quoted = folder.toString().matches("[\\w./-]+") ? folder.toString() : '"' + folder.toString() + '"';
        page.gap()
                .line(Span.plain("Open it with   "), Span.code(Platform.LAUNCHER + " --course " + quoted))
                .line(Span.plain("Test it with   "), Span.code(Platform.LAUNCHER + " prove --course " + quoted))
                .line(Span.plain("docs/authoring/course.md shows how to add an exercise."));
        PlainScreen.ofStandardStreams().show(page.build());
        return 0;
    }

    /** Rejects a folder that is not empty. Hidden files are ignored, so a fresh clone of an empty repository is accepted. */
    private void requireEmpty() throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                if (files.anyMatch(file -> !file.getFileName().toString().startsWith("."))) {
                    throw Usage.wrong(
                            spec,
                            "%s is not empty. Nothing was written; name a new or empty folder.".formatted(folder));
                }
            }
        }
    }
}
