package quorumbook.labs.text;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Composes English texts, and remembers how each was composed. The released API passes plain strings, which are stored, hashed and
 * compared, so the template is kept beside the string object. An equal string from a learner or a server is another object, and
 * has no template. Neither has the result of {@code +} or {@code substring}.
 */
public final class Texts {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d)}");
    private static final WeakIdentityMap<String, Source> SOURCES = new WeakIdentityMap<>();

    private Texts() {}

    /** @param template the separator, if the arguments are a list */
    public record Source(String template, List<String> arguments, boolean isList) {
        public Source {
            arguments = List.copyOf(arguments);
        }

        /** At least the length of {@link #text}, without composing it. */
        public long maxLength() {
            if (isList) {
                return arguments.stream()
                        .mapToLong(each -> (long) each.length() + template.length())
                        .sum();
            }
            return template.length()
                    + PLACEHOLDER
                            .matcher(template)
                            .results()
                            .mapToInt(found -> Integer.parseInt(found.group(1)))
                            .filter(index -> index < arguments.size())
                            .mapToLong(index -> arguments.get(index).length())
                            .sum();
        }

        /** A new string, for which {@link Texts#sourceOf} returns this. */
        public String text() {
            String text = new String(isList ? String.join(template, arguments) : fill(template, arguments));
            SOURCES.put(text, this);
            return text;
        }
    }

    /** Replaces {@code {0}} to {@code {9}}. Without arguments, it marks a word or a stored text as translatable. */
    public static String of(String template, @Nullable Object... arguments) {
        List<String> texts = new ArrayList<>();
        for (Object argument : arguments) {
            texts.add(argument(argument));
        }
        return new Source(template, texts, false).text();
    }

    /** A collection is listed with commas, or as "none". */
    public static String argument(@Nullable Object value) {
        if (value instanceof Collection<?> items) {
            return items.isEmpty() ? Texts.of("none") : join(", ", items);
        }
        return String.valueOf(value);
    }

    /** Like {@link String#join}, but the items stay translatable. */
    public static String join(String separator, Collection<?> items) {
        return new Source(separator, items.stream().map(String::valueOf).toList(), true).text();
    }

    public static Collector<String, ?, String> joining(String separator) {
        return Collectors.collectingAndThen(Collectors.toList(), items -> join(separator, items));
    }

    /** An equal string that is never translated, because the copy is not a literal and has no template. */
    public static String untranslated(String text) {
        return new String(text);
    }

    public static Optional<Source> sourceOf(String text) {
        return SOURCES.get(text);
    }

    /** Whether this object is a string literal of some class. The JVM interns literals, but not strings that were read or computed. */
    @SuppressWarnings("ReferenceEquality")
    public static boolean isLiteral(String text) {
        return new String(text).intern() == text;
    }

    /** A literal of several words. A single word is often an id or a value, which must stay as it is. */
    public static boolean isPhrase(String text) {
        return text.indexOf(' ') >= 0 && isLiteral(text);
    }

    private static String fill(String template, List<String> arguments) {
        return arguments.isEmpty()
                ? template
                : PLACEHOLDER.matcher(template).replaceAll(found -> {
                    int index = Integer.parseInt(found.group(1));
                    return Matcher.quoteReplacement(index < arguments.size() ? arguments.get(index) : found.group());
                });
    }
}
