package quorumbook.repl.engine;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The names in a piece of Java, without what stands in its strings and comments (JLS 3.7, 3.10). */
record JavaWords(String source) {
    /** In front of the quote that ends a string: no backslash, or some that only stand for backslashes. */
    private static final String UNESCAPED = "(?<!\\\\)(?:\\\\\\\\){0,99}";

    /** What is not closed goes on to the end of its line, or of all: so each character is looked at once. */
    private static final Pattern NO_NAME_OR_NAME = Pattern.compile(
            String.join(
                    "|",
                    "\"\"\"(?:[\\s\\S]*?" + UNESCAPED + "\"\"\"|[\\s\\S]*)",
                    "\"(?:[^\n]*?" + UNESCAPED + "\"|[^\n]*)",
                    "'(?:[^\n]*?" + UNESCAPED + "'|[^\n]*)",
                    "//[^\n]*",
                    "/\\*(?:[\\s\\S]*?\\*/|[\\s\\S]*)",
                    "([\\w$]+)"),
            Pattern.UNICODE_CHARACTER_CLASS);

    /** Whether one of them is that name. */
    boolean contain(String name) {
        return source.contains(name) && names().anyMatch(name::equals);
    }

    Stream<String> names() {
        return NO_NAME_OR_NAME.matcher(source).results().flatMap(found -> Stream.ofNullable(found.group(1)));
    }
}
