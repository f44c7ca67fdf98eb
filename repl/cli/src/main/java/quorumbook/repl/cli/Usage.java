package quorumbook.repl.cli;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import quorumbook.labs.machine.Platform;
import quorumbook.lessons.Nearest;
import quorumbook.repl.i18n.Translator;

/** Creates and explains usage errors, which are mistakes in a command's arguments. */
final class Usage {
    private Usage() {}

    static ParameterException wrong(CommandSpec spec, String sentence) {
        return new ParameterException(spec.commandLine(), Translator.current().text(sentence));
    }

    /**
     * Explains the error. Picocli's suggestions are not used: they miss the typo {@code --wbe}, and offer commands that share only two
     * letters with the typed word.
     */
    static String explain(ParameterException usageError) {
        CommandSpec spec = usageError.getCommandLine().getCommandSpec();
        return usageError.getCommandLine().getUnmatchedArguments().stream()
                .findFirst()
                .filter(word -> word.startsWith("-") || !spec.subcommands().isEmpty())
                .map(word -> unknownWordMessage(spec, word.replaceFirst("=.*", "")))
                .orElse(String.valueOf(usageError.getMessage()));
    }

    static String unknownWordMessage(CommandSpec spec, String word) {
        String problem = "Unknown %s: '%s'.".formatted(word.startsWith("-") ? "option" : "command", word);
        if (List.of("list", "ls", "lessons", "exercises").contains(word)) {
            return "%s %s lab lists the exercises.".formatted(problem, Platform.LAUNCHER);
        }
        Map<String, String> byBareName = new HashMap<>();
        spec.options().forEach(option -> byBareName.put(option.longestName().substring(2), option.longestName()));
        spec.subcommands().keySet().forEach(name -> byBareName.put(name, name));
        List<String> similarNames = Nearest.of(word.replaceFirst("^-+", ""), byBareName.keySet());
        return similarNames.isEmpty()
                ? problem
                : "%s Did you mean %s?".formatted(problem, byBareName.get(similarNames.get(0)));
    }

    /** Runs code that reads the user's input, and turns its {@link IllegalArgumentException} into a usage error. */
    static <T> T checked(CommandSpec spec, Supplier<T> reading) {
        try {
            return reading.get();
        } catch (IllegalArgumentException e) {
            throw wrong(spec, String.valueOf(e.getMessage()));
        }
    }
}
