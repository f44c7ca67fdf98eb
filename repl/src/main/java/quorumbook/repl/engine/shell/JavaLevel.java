package quorumbook.repl.engine.shell;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import quorumbook.agent.protocol.Payload;
import quorumbook.agent.protocol.ReplyType;
import quorumbook.repl.engine.Connections;
import quorumbook.repl.engine.Predefined;
import quorumbook.repl.engine.launch.JvmSpec;
import quorumbook.repl.engine.result.CompileProblem;
import quorumbook.repl.engine.result.Result;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.input.JavaSources;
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
        try (LocalShell session = LocalShell.open(new NoJvm(), classPath, options)) {
            Predefined.declarations(cluster).forEach(session::preload);
            List<CompileProblem> problems = new ArrayList<>();
            InputReader reader = new InputReader(java -> session.completeness(java) == Completeness.INCOMPLETE);
            for (String input : reader.inputs(submission)) {
                if (Language.of(input) == Language.JAVA) {
                    compile(input, session, problems);
                }
            }
            problems.addAll(session.unresolvedProblems());
            return problems.stream().filter(CompileProblem::isError).toList();
        }
    }

    private static void compile(String input, LocalShell session, List<CompileProblem> problems) {
        Optional<JavaSources> sources = JavaSources.of(input);
        if (sources.isEmpty()) {
            compileSnippets(input, session, problems);
            return;
        }
        Optional<Result> result = session.evaluate(input, input, 0);
        if (result.isEmpty()) {
            session.snippetsOf(sources.get().files().get(0)).forEach(each -> compileSnippets(each, session, problems));
        } else if (result.get() instanceof Result.Rejected rejected) {
            problems.addAll(rejected.problems());
        }
    }

    private static void compileSnippets(String input, LocalShell session, List<CompileProblem> problems) {
        String rest = input;
        while (!rest.isBlank()) {
            Shell.Piece piece = session.analyze(rest);
            List<Result> results = new ArrayList<>();
            session.evaluate(piece.snippet().orElse(rest), input, input.length() - rest.length())
                    .ifPresent(results::add);
            results.addAll(session.retryWaiting());
            for (Result result : results) {
                if (result instanceof Result.Rejected rejected) {
                    problems.addAll(rejected.problems());
                }
            }
            rest = piece.snippet().isEmpty() ? "" : piece.remaining();
        }
    }

    /** Pretends that every class was loaded and every snippet ran. */
    private static final class NoJvm implements AgentLink {
        @Override
        public byte[] perform(byte[] command) {
            return Payload.of(ReplyType.VALUE, "");
        }

        @Override
        public byte[] load(byte[] load) {
            return Payload.done();
        }

        @Override
        public void repeatAfterRestart(byte[] invocation) {}
    }
}
