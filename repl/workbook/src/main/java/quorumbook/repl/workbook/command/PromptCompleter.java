package quorumbook.repl.workbook.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import quorumbook.repl.attempt.GivenValues;
import quorumbook.repl.attempt.Vocabulary;
import quorumbook.repl.attempt.command.Command;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.attempt.command.Nodes;
import quorumbook.repl.attempt.command.ZkServerScript;
import quorumbook.repl.input.Language;
import quorumbook.repl.input.ZkFileLine;
import quorumbook.repl.page.Suggestion;
import quorumbook.repl.workbook.Workbook;

/** Computes tab completions: commands and their arguments, given values, and the names of ZooKeeper's shell, Kafka's tools and Java. */
final class PromptCompleter {
    /** Matches the beginning of a given value's name before the cursor, such as {@code $ro} or <code>${ro</code>, even inside a word. */
    private static final Pattern NAME = Pattern.compile("\\$(\\{?)([A-Za-z][A-Za-z0-9]*)?$");

    private static final Set<String> TOPIC_OPTIONS = Set.of("--topic", "--topic-list", "--input-topic");
    private static final List<String> ZK_SCRIPTS = List.of("zkServer.sh", "zkSnapShotToolkit.sh", "zkTxnLogToolkit.sh");

    private final Workbook workbook;

    private final PromptCommands commands;

    PromptCompleter(Workbook workbook, PromptCommands commands) {
        this.commands = commands;
        this.workbook = workbook;
    }

    List<Suggestion> of(String input, int cursor, Language language) {
        String before = input.substring(0, cursor);
        if (language == Language.COMMAND) {
            return command(before);
        }
        int wordStart = wordStart(before);
        Matcher name = NAME.matcher(before);
        if (language != Language.JAVA && name.find()) {
            return given(name);
        }
        if (language == Language.ZK) {
            return zk(before, wordStart);
        }
        if (language == Language.KAFKA) {
            return kafka(before, wordStart);
        }
        boolean namesDataFile =
                ZkFileLine.matches(before) || (language == Language.SHELL && before.matches("\\s*(?:cat|ls|ll)\\s.*"));
        if (namesDataFile) {
            return DataFilePaths.of(workbook.session(), before.substring(wordStart), wordStart);
        }
        if (language == Language.ZK_SERVER) {
            return zkServer(before, wordStart);
        }
        List<Suggestion> java = new ArrayList<>(vocabulary().completeJava(input, cursor));
        if (before.strip().length() <= 6
                && wordStart == before.length() - before.stripLeading().length()) {
            vocabulary().kafkaToolNames().stream()
                    .filter(tool -> tool.startsWith(before.strip()))
                    .forEach(tool -> java.add(Suggestion.of(wordStart, tool)));
        }
        if (before.matches("zk[A-Z]\\w*")) {
            java.addAll(beginningWith(ZK_SCRIPTS.stream(), before, wordStart));
        }
        return java;
    }

    private Vocabulary vocabulary() {
        return workbook.session().vocabulary();
    }

    private List<Suggestion> command(String before) {
        int slash = before.indexOf('/');
        int wordStart = wordStart(before);
        if (wordStart <= slash) {
            return Command.beginningWith(before.substring(slash + 1)).stream()
                    .map(command -> new Suggestion(slash, "/" + command.word(), true, "", command.description()))
                    .toList();
        }
        CommandArguments typed = new CommandArguments(before.substring(slash + 1, wordStart));
        return Command.find(typed.first())
                .map(command -> commands.choices(command, new CommandArguments(typed.rest())))
                .orElse(List.of())
                .stream()
                .filter(choice -> choice.startsWith(before.substring(wordStart)))
                .map(choice -> Suggestion.of(wordStart, choice))
                .toList();
    }

    private List<Suggestion> given(Matcher prefix) {
        String name = prefix.group(2) == null ? "" : prefix.group(2);
        String end = prefix.group(1).isEmpty() ? "" : "}";
        return workbook.session().given().values().entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(name))
                .map(entry -> new Suggestion(
                        prefix.start(),
                        "$" + prefix.group(1) + entry.getKey() + end,
                        // Do not end the word after a path: the learner may append a child.
                        !entry.getValue().startsWith("/"),
                        "",
                        entry.getValue()))
                .toList();
    }

    private List<Suggestion> zk(String before, int wordStart) {
        List<String> typed = new CommandArguments(before.substring(0, wordStart)).all();
        String prefix = before.substring(wordStart);
        if (typed.size() <= 1) {
            return beginningWith(vocabulary().zkCommands().stream(), prefix, wordStart);
        }
        if (prefix.startsWith("-")) {
            return beginningWith(vocabulary().zkFlags(typed.get(1)).stream(), prefix, wordStart);
        }
        return paths(prefix, wordStart);
    }

    /** Suggests the children of the typed znode. A given value in the typed path, such as {@code $root}, stays unexpanded. */
    private List<Suggestion> paths(String prefix, int wordStart) {
        int slash = prefix.lastIndexOf('/');
        if (slash < 0) {
            return List.of();
        }
        String parent = GivenValues.expand(
                prefix.substring(0, slash), workbook.session().given().values());
        return vocabulary().children(parent.isEmpty() ? "/" : parent).stream()
                .filter(child -> child.startsWith(prefix.substring(slash + 1)))
                .map(child -> new Suggestion(wordStart, prefix.substring(0, slash + 1) + child, false, "", ""))
                .toList();
    }

    private List<Suggestion> zkServer(String before, int wordStart) {
        List<String> typed = new CommandArguments(before.substring(0, wordStart)).all();
        if (typed.isEmpty()) {
            return beginningWith(Stream.of("zkServer.sh"), before.substring(wordStart), wordStart);
        }
        Stream<String> choices = typed.stream().anyMatch(ZkServerScript.ACTIONS::contains)
                ? Nodes.names(workbook.session()).stream().filter(node -> node.startsWith("zk"))
                : ZkServerScript.ACTIONS.stream();
        return beginningWith(choices, before.substring(wordStart), wordStart);
    }

    private List<Suggestion> kafka(String before, int wordStart) {
        List<String> typed = new CommandArguments(before.substring(0, wordStart)).all();
        String prefix = before.substring(wordStart);
        if (typed.isEmpty()) {
            return beginningWith(vocabulary().kafkaToolNames().stream(), prefix, wordStart);
        }
        List<String> options = vocabulary().kafkaToolOptions(typed.get(0));
        if (prefix.startsWith("-")) {
            return beginningWith(options.stream(), prefix, wordStart);
        }
        if (typed.get(typed.size() - 1).equals("--files")) {
            return partitions(prefix, wordStart);
        }
        if (wantsTopic(typed)) {
            return beginningWith(Topics.of(workbook.session()).stream(), prefix, wordStart);
        }
        // Some tools take a single subcommand, such as kafka-metadata-quorum describe.
        List<String> subcommands =
                options.stream().filter(option -> !option.startsWith("-")).toList();
        boolean isValue = typed.get(typed.size() - 1).startsWith("-");
        return isValue || typed.stream().anyMatch(subcommands::contains)
                ? List.of()
                : beginningWith(subcommands.stream(), prefix, wordStart);
    }

    /** Completes a partition's folder for kafka-dump-log: first {@code BROKER/}, then {@code TOPIC-}. The learner types the number. */
    private List<Suggestion> partitions(String prefix, int wordStart) {
        Stream<String> names = prefix.contains("/")
                ? Topics.of(workbook.session()).stream()
                        .map(topic -> prefix.substring(0, prefix.indexOf('/') + 1) + topic + "-")
                : Nodes.names(workbook.session()).stream()
                        .filter(node -> node.startsWith("kafka"))
                        .map(node -> node + "/");
        return names.filter(each -> each.startsWith(prefix))
                .map(each -> new Suggestion(wordStart, each, false, "", ""))
                .toList();
    }

    private static boolean wantsTopic(List<String> typed) {
        String option = typed.get(typed.size() - 1);
        int type = typed.lastIndexOf("--entity-type");
        return TOPIC_OPTIONS.contains(option)
                || option.equals("--entity-name")
                        && type >= 0
                        && typed.get(type + 1).equals("topics");
    }

    private static List<Suggestion> beginningWith(Stream<String> words, String prefix, int from) {
        return words.filter(each -> each.startsWith(prefix))
                .map(each -> Suggestion.of(from, each))
                .toList();
    }

    static int wordStart(String before) {
        int start = before.length();
        while (start > 0 && !Character.isWhitespace(before.charAt(start - 1))) {
            start--;
        }
        return start;
    }
}
