package quorumbook.repl.workbook.handin;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import quorumbook.repl.attempt.TypedLines;
import quorumbook.repl.input.Language;

/** Decides what a hand-in keeps of an attempt. */
public final class HandInLines {
    /** A shorter value may mean something else. */
    private static final int SHORTEST = 4;

    private HandInLines() {}

    /** The inputs that repeat the attempt on other servers, with the same given values. */
    public static List<String> of(TypedLines typed) {
        return Waits.between(typed.all());
    }

    /**
     * The inputs with each given value written by its name: {@code ${name}} in a {@code zk} or {@code kafka-} line, an
     * expression in Java. What is typed of a command answers questions about this draw, and stays.
     */
    public static List<String> withGivenNames(List<String> typed, Map<String, String> given) {
        Map<String, String> names = new LinkedHashMap<>();
        given.entrySet().stream()
                .filter(entry -> entry.getValue().length() >= SHORTEST)
                .sorted(Comparator.comparing((Map.Entry<String, String> entry) ->
                                entry.getValue().length())
                        .reversed())
                .forEach(entry -> names.putIfAbsent(entry.getValue(), entry.getKey()));
        GivenInJava java = new GivenInJava(names);
        return typed.stream()
                .map(input -> switch (Language.of(input)) {
                    case ZK, KAFKA -> general(input, names);
                    case JAVA -> java.general(input);
                    case COMMAND, ZK_SERVER, SHELL -> input;
                })
                .toList();
    }

    private static String general(String line, Map<String, String> names) {
        String general = line;
        for (Map.Entry<String, String> each : names.entrySet()) {
            general = general.replace(each.getKey(), "${" + each.getValue() + "}");
        }
        return general;
    }
}
