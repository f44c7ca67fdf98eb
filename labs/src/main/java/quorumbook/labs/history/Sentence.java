package quorumbook.labs.history;

import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A text in a history. The template and its arguments are stored apart, so that it can be shown in another language. */
public record Sentence(String template, List<String> arguments) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d)}");

    public Sentence {
        arguments = List.copyOf(arguments);
    }

    /** The template has {@code {0}} to {@code {9}}. A collection is listed with commas, or as "none". */
    public static Sentence of(String template, Object... arguments) {
        return new Sentence(template, Stream.of(arguments).map(Sentence::text).toList());
    }

    private static String text(Object argument) {
        if (argument instanceof Collection<?> items) {
            return items.isEmpty()
                    ? "none"
                    : items.stream().map(String::valueOf).collect(Collectors.joining(", "));
        }
        return String.valueOf(argument);
    }

    @Override
    public String toString() {
        return PLACEHOLDER.matcher(template).replaceAll(found -> {
            int index = Integer.parseInt(found.group(1));
            return Matcher.quoteReplacement(index < arguments.size() ? arguments.get(index) : found.group());
        });
    }
}
