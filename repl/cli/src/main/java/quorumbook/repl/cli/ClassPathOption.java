package quorumbook.repl.cli;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import quorumbook.repl.file.SavedText;
import quorumbook.repl.runtime.OwnLibraries;

/** The option {@code --class-path}, which has the same syntax as for {@code java}. */
final class ClassPathOption {
    static final String NAME = "--class-path";

    @Option(
            names = NAME,
            paramLabel = "PATH",
            description = "Your own jars, as for java: a.jar${sys:path.separator}b.jar or 'lib/*'.")
    private List<String> paths = new ArrayList<>();

    /** Applies the option, whether it was given before or after the sub-command. */
    void apply(CommandSpec spec) {
        List<String> before = spec.root().findOption(NAME).getValue();
        try {
            OwnLibraries.use(Stream.concat(before.stream(), paths.stream())
                    .flatMap(path -> Stream.of(path.split(File.pathSeparator, -1)))
                    .filter(entry -> !entry.isEmpty())
                    .flatMap(ClassPathOption::expand)
                    .toList());
        } catch (IllegalArgumentException e) {
            throw Usage.wrong(spec, String.valueOf(e.getMessage()));
        }
    }

    private static Stream<Path> expand(String entry) {
        if (!entry.endsWith("*")) {
            return Stream.of(SavedText.path(entry));
        }
        Path folder = SavedText.path(entry.substring(0, entry.length() - 1));
        File[] jars = folder.toAbsolutePath().toFile().listFiles((parent, name) -> name.endsWith(".jar"));
        return jars == null ? Stream.of(folder) : Stream.of(jars).sorted().map(File::toPath);
    }
}
