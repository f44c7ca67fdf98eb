package quorumbook.repl.cli;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_DESCRIPTION;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;
import quorumbook.labs.machine.Platform;

/** Lays out {@code --help} with the examples and groups of {@code help.properties}. Picocli's own groups cannot span mixins. */
final class HelpPages {
    private HelpPages() {}

    static void install(CommandLine command) {
        command.getCommandSpec().usageMessage().abbreviateSynopsis(true).parameterListHeading("%nArguments:%n");
        Map<String, CommandLine.IHelpSectionRenderer> sections = command.getHelpSectionMap();
        sections.put(SECTION_KEY_DESCRIPTION, help -> help.description() + examples(help) + commands(help));
        sections.put(SECTION_KEY_OPTION_LIST, HelpPages::options);
        sections.remove(SECTION_KEY_COMMAND_LIST_HEADING);
        sections.remove(SECTION_KEY_COMMAND_LIST);
        command.getSubcommands().values().forEach(HelpPages::install);
    }

    static List<String> entries(String key) {
        ResourceBundle texts = ResourceBundle.getBundle("quorumbook.repl.cli.help");
        return texts.containsKey(key) ? List.of(texts.getString(key).split("; *")) : List.of();
    }

    private static String examples(Help help) {
        return section(
                "Examples",
                entries(help.commandSpec().name() + ".examples").stream()
                        .map(example -> "  %s %s%n".formatted(Platform.LAUNCHER, example))
                        .collect(Collectors.joining()));
    }

    private static String commands(Help help) {
        StringBuilder text = new StringBuilder();
        groups(help.commandSpec().name() + ".commands").forEach((title, names) -> {
            Map<String, Help> commands = new LinkedHashMap<>();
            names.forEach(name -> commands.put(name, help.subcommands().get(name)));
            text.append(section(title, help.commandList(commands)));
        });
        return text.toString();
    }

    private static String options(Help help) {
        List<OptionSpec> ungrouped = new ArrayList<>(help.commandSpec().options());
        Map<String, List<String>> groups = groups(help.commandSpec().name() + ".options");
        groups.putAll(groups("options"));
        StringBuilder text = new StringBuilder();
        groups.forEach((title, names) -> {
            List<OptionSpec> options = names.stream()
                    .flatMap(name -> ungrouped.stream()
                            .filter(option -> option.longestName().equals(name)))
                    .toList();
            ungrouped.removeAll(options);
            text.append(section(title, table(help, options)));
        });
        return section("Options", table(help, ungrouped)) + text;
    }

    private static String table(Help help, List<OptionSpec> options) {
        return help.optionListExcludingGroups(options, help.createDefaultLayout(), null, help.parameterLabelRenderer());
    }

    private static Map<String, List<String>> groups(String key) {
        Map<String, List<String>> groups = new LinkedHashMap<>();
        for (String entry : entries(key)) {
            String[] titleAndNames = entry.split(": ", 2);
            groups.put(titleAndNames[0], List.of(titleAndNames[1].split(" ")));
        }
        return groups;
    }

    private static String section(String title, String body) {
        return body.isEmpty() ? "" : "%n%s:%n%s".formatted(title, body);
    }
}
