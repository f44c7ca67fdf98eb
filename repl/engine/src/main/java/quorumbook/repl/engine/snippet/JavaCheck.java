package quorumbook.repl.engine.snippet;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.agent.protocol.Payload;
import quorumbook.agent.protocol.ReplyType;
import quorumbook.labs.text.Texts;
import quorumbook.repl.engine.Connections;
import quorumbook.repl.engine.Predefined;
import quorumbook.repl.engine.result.Result;
import quorumbook.repl.engine.shell.AgentLink;
import quorumbook.repl.engine.shell.Completeness;
import quorumbook.repl.engine.shell.Shell;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.input.JavaSources;

/** Compiles the inputs of a script one after the other, as the prompt would, and runs none of them. */
public final class JavaCheck implements AutoCloseable {
    private final Shell shell;
    private boolean hasPredefinedNames;

    public JavaCheck(LearnerSettings settings) {
        shell = Shell.open(new NoAgent(), settings.spec().joinedClassPath(), List.of());
    }

    public boolean isUnfinished(String source) {
        return shell.completeness(source) == Completeness.INCOMPLETE;
    }

    /** @throws IllegalArgumentException with the compiler's message, if the input has an error or calls a method that has one */
    public void require(String input, Connections cluster) {
        error(input, cluster).ifPresent(message -> {
            throw new IllegalArgumentException(Texts.of("This Java does not compile.\n{0}", message));
        });
    }

    private Optional<String> error(String input, Connections cluster) {
        if (!hasPredefinedNames) {
            hasPredefinedNames = true;
            Predefined.declarations(cluster).forEach(shell::preload);
        }
        Optional<JavaSources> files = JavaSources.of(input);
        if (files.isEmpty()) {
            return errorOfSnippets(input);
        }
        Optional<Result> compiled = shell.evaluate(input, input, 0);
        return compiled.isPresent()
                ? message(compiled.stream())
                : errorOfSnippets(
                        InputReader.write(shell.snippetsOf(files.get().files().get(0))));
    }

    private Optional<String> errorOfSnippets(String input) {
        for (String rest = input; !rest.isBlank(); ) {
            Shell.Piece piece = shell.analyze(rest);
            String snippet = piece.snippet().orElse(rest);
            Optional<Result> result = shell.evaluate(snippet, input, input.length() - rest.length());
            Optional<String> error = message(Stream.concat(result.stream(), shell.retryWaiting().stream()))
                    .or(() -> result.orElse(null) instanceof Result.Declared
                            ? Optional.empty()
                            : shell.describeUnusableMethod(snippet));
            if (error.isPresent()) {
                return error;
            }
            rest = piece.snippet().isEmpty() ? "" : piece.remaining();
        }
        return Optional.empty();
    }

    private static Optional<String> message(Stream<Result> results) {
        return results.filter(Result.Rejected.class::isInstance)
                .findFirst()
                .map(rejected -> String.join("\n", rejected.outputLines()));
    }

    @Override
    public void close() {
        shell.close();
    }

    /** Answers as if each snippet had run. */
    private static final class NoAgent implements AgentLink {
        @Override
        public byte[] perform(byte[] command) {
            return Payload.of(ReplyType.VALUE, "");
        }

        @Override
        public byte[] load(byte[] loadCommand) {
            return Payload.done();
        }

        @Override
        public void repeatAfterRestart(byte[] invocation) {}
    }
}
