package quorumbook.repl.engine;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import quorumbook.agent.Answer;
import quorumbook.agent.Message;
import quorumbook.repl.engine.jvm.Launch;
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
    public static List<Problem> refusals(String submission, int level, List<Path> libraries, Connections cluster) {
        if (level >= Runtime.version().feature()
                || submission
                        .lines()
                        .allMatch(line ->
                                line.isBlank() || line.startsWith("//") || Language.of(line) != Language.JAVA)) {
            return List.of();
        }
        String classPath =
                libraries.stream().map(path -> path + File.pathSeparator).collect(Collectors.joining())
                        + Launch.agentPath();
        List<Problem> refused = errors(submission, classPath, cluster, List.of("--release", Integer.toString(level)));
        if (refused.isEmpty()) {
            return refused;
        }
        List<String> known = new ArrayList<>(errors(submission, classPath, cluster, List.of()).stream()
                .map(Problem::lineText)
                .toList());
        List<Problem> newer = new ArrayList<>();
        for (Problem problem : refused) {
            if (!known.contains(problem.lineText())) {
                known.add(problem.lineText());
                newer.add(problem);
            }
        }
        return newer;
    }

    private static List<Problem> errors(
            String submission, String classPath, Connections cluster, List<String> options) {
        try (Session session = Session.open(new NoJvm(), classPath, options)) {
            Preload.declarations(cluster).forEach(session::preload);
            List<Problem> problems = new ArrayList<>();
            InputReader reader = new InputReader(java -> session.completeness(java) == Completeness.INCOMPLETE);
            for (String input : reader.inputs(submission)) {
                if (Language.of(input) == Language.JAVA) {
                    compile(input, session, problems);
                }
            }
            problems.addAll(session.unresolvedProblems());
            return problems.stream().filter(Problem::isError).toList();
        }
    }

    private static void compile(String input, Session session, List<Problem> problems) {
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

    private static void compileSnippets(String input, Session session, List<Problem> problems) {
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
    private static final class NoJvm implements Errands {
        @Override
        public byte[] perform(byte[] command) {
            return Message.of(Answer.VALUE, "");
        }

        @Override
        public byte[] load(byte[] load) {
            return Message.of(Answer.DONE, "");
        }

        @Override
        public void again(byte[] invocation) {}
    }
}
