package quorumbook.repl.input;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Recognises lines that tutorials show for a shell or for zkCli. They are never compiled, and no shell runs them. */
public final class ShellLines {
    /**
     * What to do with such a line.
     *
     * @param message one line for the learner; empty if there is nothing to say
     * @param equivalent the input to run in its place, if the meaning is clear
     */
    public record Translation(String message, Optional<String> equivalent) {}

    private record Rule(Pattern pattern, Function<Matcher, Translation> translation) {}

    private static final String NO_SHELL = "This prompt is not a shell. ";
    static final String SCRIPT = "(?:sudo\\s+)?(?:(?:ba)?sh\\s+)?" + Language.FOLDERS;
    static final String EXTENSION = "(?:\\.sh|\\.cmd|\\.bat)";

    /** After a word such as {@code cat} or {@code set}, these show that the word is a Java variable or type. */
    private static final String NOT_JAVA =
            "(?!.*[;{]$)(?:$|\\s+(?![=+*%&^?:(\\[,]|\\.\\w|\\|\\||[-/<]\\s|[-/!<>|]=|--$|instanceof\\b))";

    private static final String ZK_COMMANDS =
            "ls2?|create|get|set|delete|deleteall|rmr|stat|sync|getAcl|setAcl|addWatch"
                    + "|removewatches|getEphemerals|getAllChildrenNumber|listquota|setquota|delquota";
    private static final String FILE_PROGRAMS =
            "cd|pwd|ls|ll|mkdir|rm|cp|mv|touch|cat|echo|printf|vi|vim|nano|less|chmod|tar";
    private static final String OTHER_PROGRAMS =
            "sudo|export|source|grep|head|tail|ps|jps|kill|netstat|curl|wget|docker(?:-compose)?|mvn|java|apt(?:-get)?|brew|clear";

    private static final List<Rule> RULES = List.of(
            rule("(?:\\$|\\[zk: [^]]*])\\s+(?!=)(.*)|>\\s+(" + Language.KAFKA_TOOL + ".*)", ShellLines::withoutPrompt),
            rule(
                    "(?!.*;$)(?:" + ZK_COMMANDS
                            + ")(?:\\s+-[A-Za-z](?:\\s+\\w+)?){0,5}\\s+(?:/(?![/*=]|\\s+[\\d(])|\\$\\{?[a-z]).*",
                    line -> run("zk " + line.group())),
            rule(SCRIPT + "zkCli" + EXTENSION + "?(?:\\s+-server\\s+(\\S+))?(?:\\s+([a-z].*))?", ShellLines::zkCli),
            rule(SCRIPT + "zookeeper-shell" + EXTENSION + "?(?:\\s+(\\S+))?(?:\\s+([a-z].*))?", ShellLines::zkCli),
            rule(SCRIPT + "zkCli" + EXTENSION + ".*", line -> explainZk()),
            rule(
                    SCRIPT + "(zookeeper|kafka)-server-(start|stop)\\b.*",
                    line -> service(line.group(2), node(line.group(1)))),
            rule(
                    SCRIPT + "kafka-storage\\b.*",
                    line -> explain("The brokers here are already formatted; /start kafka1 starts one.")),
            rule(
                    "(?:sudo\\s+)?(?:service\\s+|/etc/init\\.d/)([a-z][\\w.-]*)\\s+([a-z]+)",
                    line -> service(line.group(2), node(line.group(1)))),
            rule(
                    "(?:sudo\\s+)?(?:systemctl|brew\\s+services)\\s+([a-z]+)\\s+(\\S+)",
                    line -> service(line.group(1), node(line.group(2)))),
            rule(
                    "(?:echo|printf)\\s+['\"]?([a-z]{4})['\"]?\\s*\\|\\s*(?:nc|ncat|netcat)\\s.*",
                    line -> fourLetterWord(line.group(1))),
            rule("(?:nc|telnet)" + NOT_JAVA + ".+", line -> explain(NO_SHELL + "Type zk srvr for a four-letter word.")),
            rule("help|\\?", line -> run("/help")),
            rule("quit|exit|:q", line -> explain("Type /exit to leave.")),
            rule(
                    "(?:" + FILE_PROGRAMS + ")" + NOT_JAVA + ".*",
                    line -> explain(NO_SHELL + "Use another terminal, or Files.writeString in Java.")),
            rule(
                    "(?:" + OTHER_PROGRAMS + ")" + NOT_JAVA + ".*|\\.\\.?/\\w.*|" + Language.FOLDERS
                            + "[\\w-]+\\.sh(?:\\s.*)?",
                    line -> explain(NO_SHELL + "Use another terminal; /help lists what works here.")));

    /** No such line is longer, and the patterns backtrack. */
    static final int LONGEST = 4096;

    private ShellLines() {}

    /** Empty if the input is no such line. */
    public static Optional<Translation> translate(String input) {
        String text = input.strip();
        if (text.length() > LONGEST) {
            return Optional.empty();
        }
        for (Rule rule : RULES) {
            Matcher line = rule.pattern().matcher(text);
            if (line.matches()) {
                return Optional.of(rule.translation().apply(line));
            }
        }
        return Optional.empty();
    }

    /** For a line that {@link Language#of} calls {@code SHELL}, with the lines that continue it. */
    public static Translation of(String input) {
        return translate(input)
                .or(() -> translate(input.strip().lines().findFirst().orElse("")))
                .orElseThrow();
    }

    private static Rule rule(String pattern, Function<Matcher, Translation> translation) {
        return new Rule(Pattern.compile(pattern, Pattern.DOTALL), translation);
    }

    private static Translation run(String equivalent) {
        return new Translation("Running this as: " + equivalent, Optional.of(equivalent));
    }

    private static Translation explain(String message) {
        return new Translation(message, Optional.empty());
    }

    private static Translation withoutPrompt(Matcher line) {
        String rest = line.group(1) == null ? line.group(2) : line.group(1);
        return rest.startsWith("$ ") || Language.of(rest) == Language.JAVA
                ? explain(NO_SHELL + "Use another terminal; /help lists what works here.")
                : new Translation("", Optional.of(rest));
    }

    private static Translation zkCli(Matcher line) {
        if (line.group(2) == null) {
            return explainZk();
        }
        return run("zk " + (line.group(1) == null ? "" : "-server " + line.group(1) + " ") + line.group(2));
    }

    private static Translation explainZk() {
        return explain("zkCli is already connected here. Type zk before its commands: zk ls /");
    }

    private static Translation fourLetterWord(String word) {
        return new Translation(
                "Running this as: zk " + word + " (/cluster shows all servers)", Optional.of("zk " + word));
    }

    private static String node(String service) {
        return service.contains("kafka") ? "kafka1" : "zk1";
    }

    /** Only the status is shown at once: the other lines do not say which of the servers they mean. */
    private static Translation service(@Nullable String action, String node) {
        if ("status".equals(action)) {
            return run("/cluster");
        }
        return action != null && List.of("start", "stop", "restart").contains(action)
                ? explain("Type /%s and the server's name, for example: /%s %s".formatted(action, action, node))
                : explain("Control the servers with /start, /stop and /restart; /cluster shows them.");
    }
}
