package quorumbook.labs.kit;

import java.util.Collection;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Fills a message template. The template is one whole text, so that it can serve as the key of a translation. */
public final class Message {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d)}");

    private Message() {}

    /**
     * Replaces {@code {0}} to {@code {9}}. A collection is listed with commas, or as "none". Unlike {@code MessageFormat}, this leaves
     * apostrophes and the digits of numbers as they are.
     */
    public static String of(String template, Object... arguments) {
        return PLACEHOLDER.matcher(template).replaceAll(found -> {
            int index = Integer.parseInt(found.group(1));
            return Matcher.quoteReplacement(index < arguments.length ? text(arguments[index]) : found.group());
        });
    }

    private static String text(Object argument) {
        if (argument instanceof Collection<?> items) {
            return items.isEmpty()
                    ? "none"
                    : items.stream().map(String::valueOf).collect(Collectors.joining(", "));
        }
        return String.valueOf(argument);
    }

    /** A zxid or a session id, as ZooKeeper's tools print it. */
    public static String hex(long number) {
        return "0x" + Long.toHexString(number);
    }
}
