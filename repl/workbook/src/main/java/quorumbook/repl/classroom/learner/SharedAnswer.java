package quorumbook.repl.classroom.learner;

import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.LabQuestions;
import quorumbook.labs.history.Given;
import quorumbook.labs.kit.Exercise;
import quorumbook.repl.classroom.protocol.Limits;
import quorumbook.repl.classroom.protocol.SafeText;

/** A learner's locked-in answer to a prediction question. {@link #text} converts it to the form that is shared with the class. */
record SharedAnswer(LabQuestions lab, Given given, String question, String answer) {
    static final String FREE_TEXT = "(free text)";
    private static final String NONSENSE_WORD = "qzxjv";

    /**
     * The answer in its parsed form, so that "3" and "zk3" count as the same answer. Given values become {@code $name}, so that learners
     * with different seeds can have the same answer. Free text is not shared, because it is private like any typed line.
     */
    String text() {
        try {
            return acceptsFreeText()
                    ? FREE_TEXT
                    : SafeText.line(read(answer).orElse(FREE_TEXT), Limits.PREDICTION_LENGTH);
        } catch (RuntimeException e) {
            // A course author's answer parser may throw on the nonsense word of acceptsFreeText().
            return FREE_TEXT;
        }
    }

    /** Whether the question accepts free text. Questions do not declare that, so this tests whether the parser keeps a nonsense word. */
    private boolean acceptsFreeText() {
        return Stream.of(NONSENSE_WORD, answer + " " + NONSENSE_WORD)
                .flatMap(probe -> read(probe).stream())
                .anyMatch(value -> value.toLowerCase(Locale.ROOT).contains(NONSENSE_WORD));
    }

    private Optional<String> read(String text) {
        return lab instanceof Exercise exercise
                ? exercise.parseAnswer(given, question, text).map(this::format)
                : Optional.of(text.toLowerCase(Locale.ROOT)).filter(any -> lab.isReadable(given, question, text));
    }

    private String format(Object value) {
        if (value instanceof Boolean yes) {
            return yes ? "yes" : "no";
        }
        if (value instanceof Optional<?> optional) {
            return optional.map(this::format).orElse("none");
        }
        if (value instanceof Enum<?> constant) {
            return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
        if (value instanceof Map<?, ?> map) {
            return format(map.entrySet().stream()
                    .map(entry -> format(entry.getKey()) + "=" + format(entry.getValue()))
                    .collect(Collectors.toSet()));
        }
        if (value instanceof Collection<?> items) {
            Stream<String> words = items.stream().map(this::format);
            return items.isEmpty()
                    ? "none"
                    : (items instanceof Set<?> ? words.sorted() : words).collect(Collectors.joining(" "));
        }
        return withGivenValueReplaced(value.toString());
    }

    /**
     * Replaces a given value by {@code $name}. Only generated names, which end in four hexadecimal digits, are replaced, because a number
     * or a server's name may equal a given value by chance.
     */
    private String withGivenValueReplaced(String word) {
        return given.values().entrySet().stream()
                .filter(entry -> entry.getValue().equals(word) && word.matches(".*[a-z].*-[0-9a-f]{4}"))
                .map(entry -> "$" + entry.getKey())
                .findFirst()
                .orElse(word);
    }
}
