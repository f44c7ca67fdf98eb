package quorumbook.repl.engine.shell;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import quorumbook.repl.engine.Connections;
import quorumbook.repl.engine.launch.JvmSpec;
import quorumbook.repl.engine.result.CompileProblem;
import quorumbook.repl.input.Language;

/** Finds the lines of a submission that this JDK compiles and an older release of Java does not. Runs none of them. */
public final class JavaLevel {
    private JavaLevel() {}

    /**
     * One problem for each such line.
     *
     * @param cluster decides which imports and predefined names there are
     */
    public static List<CompileProblem> refusals(
            String submission, int level, List<Path> libraries, Connections cluster) {
        if (level >= Runtime.version().feature()
                || submission
                        .lines()
                        .allMatch(line ->
                                line.isBlank() || line.startsWith("//") || Language.of(line) != Language.JAVA)) {
            return List.of();
        }
        String classPath =
                libraries.stream().map(path -> path + File.pathSeparator).collect(Collectors.joining())
                        + JvmSpec.agentPath();
        List<CompileProblem> refused =
                errors(submission, classPath, cluster, List.of("--release", Integer.toString(level)));
        if (refused.isEmpty()) {
            return refused;
        }
        List<String> known = new ArrayList<>(errors(submission, classPath, cluster, List.of()).stream()
                .map(CompileProblem::lineText)
                .toList());
        List<CompileProblem> newer = new ArrayList<>();
        for (CompileProblem problem : refused) {
            if (!known.contains(problem.lineText())) {
                known.add(problem.lineText());
                newer.add(problem);
            }
        }
        return newer;
    }

    private static List<CompileProblem> errors(
            String submission, String classPath, Connections cluster, List<String> options) {
        try (DryShell shell = new DryShell(classPath, cluster, options)) {
            shell.load(shell.reader().inputs(submission).stream()
                    .filter(DryShell::isJava)
                    .toList());
            return shell.errors().stream().map(DryShell.InputError::problem).toList();
        }
    }
}
