package quorumbook.repl.workbook.command;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.repl.input.JavaFile;
import quorumbook.repl.input.JavaSources;
import quorumbook.repl.input.JavaWords;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.runtime.OwnLibraries;

/**
 * Finds the folder from which an opened Java file would load resources in its own project, and advises the learner to add the folder to the
 * class path. The folder is not added automatically, because the grader does not have it.
 */
final class ResourceFolder {
    private static final Set<String> LOADING_METHODS =
            Set.of("getResource", "getResourceAsStream", "getSystemResource", "getSystemResourceAsStream", "getBundle");

    private ResourceFolder() {}

    /** The advice; empty unless the submission loads resources from a folder that is not on the class path. */
    static Optional<Page> advice(Path file, String submission) {
        if (new JavaWords(submission).names().noneMatch(LOADING_METHODS::contains)) {
            return Optional.empty();
        }
        return of(file.toAbsolutePath().normalize(), submission)
                .filter(folder -> !OwnLibraries.contain(folder))
                .map(folder -> Page.of(Span.warning(Message.of(
                        "This program loads resources, which are not on the class path. Start Quorumbook with --class-path {0} to use them; a grader does not have them.",
                        fromWorkingFolder(folder)))));
    }

    /** The resource folder of the Maven and Gradle layout. Otherwise the source folder, if it has a file that the program names. */
    static Optional<Path> of(Path file, String submission) {
        Optional<Path> standard = folders(file)
                .filter(folder -> folder.endsWith("java"))
                .map(folder -> folder.resolveSibling("resources"))
                .filter(Files::isDirectory)
                .findFirst();
        return standard.or(() -> JavaSources.of(submission).flatMap(sources -> {
            JavaFile first = sources.files().get(0);
            long depth = first.packageName().isEmpty() ? 0 : first.packageName().split("\\.", -1).length;
            return folders(file)
                    .skip(depth)
                    .findFirst()
                    .filter(root -> sources.files().stream()
                            .flatMap(each -> each.strings().stream())
                            .anyMatch(name -> new File(root.toFile(), name).isFile()
                                    || new File(file.toFile().getParent(), name).isFile()));
        }));
    }

    private static Stream<Path> folders(Path file) {
        return Stream.iterate(file.getParent(), Objects::nonNull, Path::getParent);
    }

    private static Path fromWorkingFolder(Path folder) {
        Path here = Path.of("").toAbsolutePath();
        return folder.startsWith(here) && !folder.equals(here) ? here.relativize(folder) : folder;
    }
}
