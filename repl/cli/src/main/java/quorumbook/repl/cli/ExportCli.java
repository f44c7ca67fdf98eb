package quorumbook.repl.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import quorumbook.labs.cluster.Folders;
import quorumbook.repl.cli.terminal.PlainScreen;
import quorumbook.repl.course.Book;
import quorumbook.repl.course.CourseFolder;
import quorumbook.repl.grading.export.Kit;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;

/** Writes what a course's own system needs to call the grader. */
@Command(
        name = "export",
        description = "Write an autograder for Gradescope, Classroom 50 or a CI system.",
        mixinStandardHelpOptions = true,
        footer = {"", "Exit codes: 0 written, 3 wrong usage or a file is in the way, 4 Quorumbook failed."})
final class ExportCli implements Callable<Integer> {
    @Parameters(
            index = "0",
            paramLabel = "SYSTEM",
            description = "One of ${COMPLETION-CANDIDATES}. GitHub Classroom is retired; classroom50 replaces it.",
            completionCandidates = KitNames.class)
    private String system = "";

    @Parameters(index = "1", paramLabel = "DIR", description = "The folder to write. It is created if necessary.")
    private Path folder = Path.of("");

    @Option(names = "--force", description = "Overwrite existing files.")
    private boolean force;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        Kit kit = Kit.named(system)
                .orElseThrow(() -> Usage.wrong(
                        spec,
                        "There is nothing to export for '" + system + "'; there are " + String.join(", ", Kit.names())
                                + "."));
        Book book = Quorumbook.book(spec);
        Optional<CourseFolder> course = book.course();
        Optional<Path> copy = course.flatMap(any -> kit.courseFolder()).map(folder::resolve);
        List<Path> present = Stream.concat(kit.presentIn(folder).stream(), copy.filter(Files::exists).stream())
                .toList();
        if (!present.isEmpty() && !force) {
            throw Usage.wrong(
                    spec,
                    "There is already "
                            + present.stream().map(Path::toString).collect(Collectors.joining(", "))
                            + ". Nothing was written; choose another folder, or write over it with --force.");
        }
        List<Path> written = written(kit, course.isPresent() ? book.exerciseIds() : List.of());
        Page.Writing page = Page.writing();
        written.forEach(file -> page.line(Span.code(file.toString())));
        course.ifPresent(
                own -> page.line(
                        copy.map(target -> Span.code(copied(own, target).toString()))
                                .orElse(
                                        Span.warning(
                                                "The course was not copied, because learners can change their repository. Put it in a git repository of its own, and set course_repository in course.conf.sh."))));
        if (kit == Kit.GITHUB_CLASSROOM) {
            page.line(
                    Span.warning(
                            "GitHub Classroom is retired and collects no points. The workflow still runs on GitHub Actions. For a new course, use export classroom50."));
        }
        page.line(Span.plain("Read " + written.get(written.size() - 1) + " next."));
        PlainScreen.ofStandardStreams().show(page.done());
        return 0;
    }

    private Path copied(CourseFolder course, Path target) {
        if (Files.exists(target) && CourseFolder.overlaps(course.root(), target)) {
            throw Usage.wrong(spec, "The course is in %s itself. Export to another folder.".formatted(target));
        }
        try {
            Folders.delete(target);
            course.copyTo(target);
            return target;
        } catch (IOException e) {
            throw Usage.wrong(spec, "Cannot copy the course to %s (%s).".formatted(target, e));
        }
    }

    private List<Path> written(Kit kit, List<String> exercises) {
        try {
            return kit.write(folder, exercises);
        } catch (IOException e) {
            throw Usage.wrong(
                    spec, "Cannot write to " + folder + " (" + e + "). Name a folder that can be made or written to.");
        }
    }

    /** For completion. */
    static final class KitNames extends ArrayList<String> {
        private static final long serialVersionUID = 1;

        KitNames() {
            super(Kit.names());
        }
    }
}
