package quorumbook.repl.cli;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the completion script for fish, which picocli does not support. It has a line for each sub-command, argument and option. */
final class FishCompletion {
    private final String program;
    private final StringBuilder script = new StringBuilder();

    private FishCompletion(String program) {
        this.program = program;
    }

    static String of(CommandLine root) {
        FishCompletion completion = new FishCompletion(root.getCommandName());
        String begins = "not __fish_seen_subcommand_from "
                + String.join(" ", root.getSubcommands().keySet());
        completion.command(begins, root.getCommandSpec());
        root.getSubcommands().forEach((name, command) -> {
            String[] about = command.getCommandSpec().usageMessage().description();
            completion.line(begins, "-a " + name + about(about));
            completion.command("__fish_seen_subcommand_from " + name, command.getCommandSpec());
        });
        return completion.script.toString();
    }

    private void command(String where, CommandSpec command) {
        if (command.positionalParameters().stream().noneMatch(FishCompletion::isFile)) {
            line(where, "-f");
        }
        command.positionalParameters().stream()
                .filter(argument -> !words(argument).isEmpty())
                .forEach(argument -> line(where, words(argument).strip()));
        command.options().forEach(option -> line(where, names(option) + value(option) + about(option.description())));
    }

    private void line(String where, String what) {
        script.append("complete -c %s -n '%s' %s\n".formatted(program, where, what));
    }

    private static String names(OptionSpec option) {
        return Arrays.stream(option.names())
                .map(name -> name.startsWith("--") ? "-l " + name.substring(2) : "-s " + name.substring(1))
                .collect(Collectors.joining(" "));
    }

    /** Returns fish's flags for the option's value: none, a file, or a word, possibly from a fixed list. */
    private static String value(OptionSpec option) {
        if (option.arity().max() == 0) {
            return "";
        }
        return isFile(option) ? " -r -F" : " -x" + words(option);
    }

    private static boolean isFile(ArgSpec argument) {
        return List.of(argument.auxiliaryTypes()).contains(Path.class);
    }

    private static String words(ArgSpec argument) {
        return argument.completionCandidates() == null
                ? ""
                : StreamSupport.stream(argument.completionCandidates().spliterator(), false)
                        .collect(Collectors.joining(" ", " -a '", "'"));
    }

    /** Returns fish's flag for a description. It is cut at the first sentence end, colon or parenthesis, to fit beside the candidate. */
    private static String about(String[] description) {
        String first = description.length == 0 ? "" : description[0].replaceFirst("( \\(|[.:]( |$)).*", "");
        return first.isEmpty() ? "" : " -d '" + first.replace("'", "\\'") + "'";
    }
}
