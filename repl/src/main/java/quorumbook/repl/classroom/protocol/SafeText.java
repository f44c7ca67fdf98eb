package quorumbook.repl.classroom.protocol;

import java.text.Normalizer;
import java.util.stream.Collectors;
import quorumbook.labs.text.Texts;

/** Prepares text from another machine for a terminal or a page. Markup stays as it is, since the templates escape it. */
public final class SafeText {
    private static final int ZERO_WIDTH_NON_JOINER = 0x200c;
    private static final int ZERO_WIDTH_JOINER = 0x200d;

    private SafeText() {}

    /** One line of at most {@code limit} code points, with a space for each control or invisible character. */
    public static String line(String text, int limit) {
        StringBuilder line = new StringBuilder();
        text.codePoints()
                .limit(length(text) > limit ? limit - 1L : limit)
                .forEach(point -> line.appendCodePoint(isUnsafe(point) ? ' ' : point));
        String safe = length(text) > limit ? line + "…" : line.toString().stripTrailing();
        // Only the same object keeps its template.
        return safe.equals(text) ? text : safe;
    }

    /** Like {@link #line}, but keeps the line breaks and the indentation. */
    static String lines(String text, int limit) {
        String safe = text.replace("\t", "    ")
                .lines()
                .map(each -> line(each, limit))
                .collect(Collectors.joining("\n"))
                .stripTrailing();
        return length(safe) > limit ? safe.substring(0, safe.offsetByCodePoints(0, limit - 1)) + "…" : safe;
    }

    /**
     * A learner's name with single spaces.
     *
     * @throws IllegalArgumentException with a message for the learner
     */
    public static String name(String typed) {
        String name = Normalizer.normalize(typed, Normalizer.Form.NFC)
                .replaceAll("\\p{Zs}+", " ")
                .strip();
        if (name.codePoints().anyMatch(SafeText::isUnsafe)) {
            throw new IllegalArgumentException("A name cannot have control or invisible characters. Type it again.");
        }
        if (name.codePoints().noneMatch(Character::isLetterOrDigit)) {
            throw new IllegalArgumentException("A name needs at least one letter or digit.");
        }
        return limited("A name", name, Limits.NAME_LENGTH);
    }

    /**
     * A question or a message, which is refused and not shortened if it is too long.
     *
     * @throws IllegalArgumentException with a message for its author
     */
    public static String message(String typed) {
        return line(limited("A message", typed.strip(), Limits.MESSAGE_LENGTH), Limits.MESSAGE_LENGTH)
                .strip();
    }

    private static String limited(String what, String text, int limit) {
        if (length(text) > limit) {
            throw new IllegalArgumentException(Texts.of(
                    "{0} can have {1} characters, and this one has {2}. Shorten it.", what, limit, length(text)));
        }
        return text;
    }

    private static int length(String text) {
        return text.codePointCount(0, text.length());
    }

    private static boolean isUnsafe(int point) {
        return switch (Character.getType(point)) {
            case Character.CONTROL, Character.SURROGATE, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR ->
                true;
            // Persian and Indic spelling needs the two joiners. The others include the overrides of text direction.
            case Character.FORMAT -> point != ZERO_WIDTH_NON_JOINER && point != ZERO_WIDTH_JOINER;
            default -> false;
        };
    }
}
