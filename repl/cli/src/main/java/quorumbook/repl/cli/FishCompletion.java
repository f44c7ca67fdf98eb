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
        String noSubcommandYet = "not __fish_seen_subcommand_from "
                + String.join(" ", root.getSubcommands().keySet());
        completion.command(noSubcommandYet, root.getCommandSpec());
        root.getSubcommands().forEach((name, command) -> {
            String[] description = command.getCommandSpec().usageMessage().description();
            completion.line(noSubcommandYet, "-a " + name + descriptionFlag(description));
            completion.command("__fish_seen_subcommand_from " + name, command.getCommandSpec());
        });
        return completion.script.toString();
    }

    private void command(String condition, CommandSpec command) {
        if (command.positionalParameters().stream().noneMatch(FishCompletion::isFile)) {
            line(condition, "-f");
        }
        command.positionalParameters().stream()
                .filter(argument -> !candidatesFlag(argument).isEmpty())
                .forEach(argument -> line(condition, candidatesFlag(argument).strip()));
        command.options()
                .forEach(option ->
                        line(condition, names(option) + value(option) + descriptionFlag(option.description())));
    }

    private void line(String condition, String flags) {
        script.append("complete -c %s -n '%s' %s\n".formatted(program, condition, flags));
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
        return isFile(option) ? " -r -F" : " -x" + candidatesFlag(option);
    }

    private static boolean isFile(ArgSpec argument) {
        return List.of(argument.auxiliaryTypes()).contains(Path.class);
    }

    private static String candidatesFlag(ArgSpec argument) {
        return argument.completionCandidates() == null
                ? ""
                : StreamSupport.stream(argument.completionCandidates().spliterator(), false)
                        .collect(Collectors.joining(" ", " -a '", "'"));
    }

    /** Returns fish's flag for a description, cut at the first sentence end, colon or parenthesis to fit beside the candidate. */
    private static String descriptionFlag(String[] description) {
        String first = description.length == 0 ? "" : description[0].replaceFirst("( \\(|[.:]( |$)).*", "");
        return first.isEmpty() ? "" : " -d '" + first.replace("'", "\\'") + "'";
    }
}
