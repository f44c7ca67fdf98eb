package quorumbook.repl.classroom.protocol;

import java.text.Normalizer;
import java.util.stream.Collectors;
import quorumbook.labs.text.Texts;
import quorumbook.repl.page.look.ForeignText;

/** Sanitises names, messages and shared code from another machine for display, and applies the classroom's length limits. */
public final class SafeText {
    private SafeText() {}

    /** One line of at most {@code limit} code points, with a space for each control or invisible character. */
    public static String line(String text, int limit) {
        return ForeignText.blanked(shortened(text, limit)).stripTrailing();
    }

    /** Like {@link #line}, but keeps the line breaks and the indentation. */
    static String lines(String text, int limit) {
        String safe = text.replace("\t", "    ")
                .lines()
                .map(each -> line(each, limit))
                .collect(Collectors.joining("\n"))
                .stripTrailing();
        return shortened(safe, limit);
    }

    private static String shortened(String text, int limit) {
        return length(text) > limit ? ForeignText.cut(text, limit - 1) : text;
    }

    /** Validates a learner's name and normalises its spaces. Throws {@link IllegalArgumentException} with a message for the learner. */
    public static String name(String typed) {
        String name = Normalizer.normalize(typed, Normalizer.Form.NFC)
                .replaceAll("\\p{Zs}+", " ")
                .strip();
        if (!ForeignText.blanked(name).equals(name)) {
            throw new IllegalArgumentException("A name cannot have control or invisible characters. Type it again.");
        }
        if (name.codePoints().noneMatch(Character::isLetterOrDigit)) {
            throw new IllegalArgumentException("A name needs at least one letter or digit.");
        }
        return requireWithinLimit("A name", name, Limits.NAME_LENGTH);
    }

    /** Sanitises a typed question or message. Throws {@link IllegalArgumentException} with a user message if the text is too long. */
    public static String message(String typed) {
        return line(requireWithinLimit("A message", typed.strip(), Limits.MESSAGE_LENGTH), Limits.MESSAGE_LENGTH)
                .strip();
    }

    private static String requireWithinLimit(String subject, String text, int limit) {
        if (length(text) > limit) {
            throw new IllegalArgumentException(Texts.of(
                    "{0} can have {1} characters, and this one has {2}. Shorten it.", subject, limit, length(text)));
        }
        return text;
    }

    private static int length(String text) {
        return text.codePointCount(0, text.length());
    }
}
