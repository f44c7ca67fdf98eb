package quorumbook.repl.cli;

import java.util.ArrayList;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.RuntimeChoice;

/**
 * The option {@code --runtime}, before or after the sub-command. Its default is {@code QUORUMBOOK_RUNTIME}, or else auto. An unknown value
 * is a usage error.
 */
final class RuntimeOption {
    private static final String NAME = "--runtime";

    @Option(
            names = NAME,
            paramLabel = "auto|containers|processes",
            converter = Converter.class,
            completionCandidates = Candidates.class,
            description =
                    "How servers run: containers if an engine answers, else processes (auto, the default); or one "
                            + "of the two. Also QUORUMBOOK_RUNTIME.")
    private Optional<RuntimeChoice> runtime = Optional.empty();

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    /** @throws ParameterException if the environment variable is needed and has an invalid value */
    RuntimeChoice choice() {
        Optional<RuntimeChoice> beforeTheSubcommand =
                spec.root().findOption(NAME).getValue();
        return runtime.or(() -> beforeTheSubcommand).orElseGet(this::fromEnvironment);
    }

    private RuntimeChoice fromEnvironment() {
        String word = Optional.ofNullable(System.getenv("QUORUMBOOK_RUNTIME")).orElse("");
        try {
            return word.isBlank() ? RuntimeChoice.AUTO : RuntimeChoice.of(word);
        } catch (ClusterException e) {
            throw Usage.wrong(spec, String.valueOf(e.getMessage()));
        }
    }

    /** Converts the value while the command line is parsed, so that a mistake is reported before any slow work begins. */
    static final class Converter implements ITypeConverter<RuntimeChoice> {
        @Override
        public RuntimeChoice convert(String word) {
            try {
                return RuntimeChoice.of(word);
            } catch (ClusterException e) {
                throw new TypeConversionException(String.valueOf(e.getMessage()));
            }
        }
    }

    /** The candidates for shell completion. */
    static final class Candidates extends ArrayList<String> {
        private static final long serialVersionUID = 1L;

        Candidates() {
            super(Stream.of(RuntimeChoice.values()).map(RuntimeChoice::word).toList());
        }
    }
}
