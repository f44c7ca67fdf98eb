package quorumbook.lessons;

import java.util.Optional;

/** The id of a lesson, such as {@code zookeeper/tree}. The lesson's text, its exercise and its answers are all found by this id. */
public record LessonId(String track, String name) {
    public LessonId {
        requireWord(track);
        requireWord(name);
    }

    /** @throws LessonException if the text is not {@code track/name} */
    public static LessonId of(String text) {
        return parse(text)
                .orElseThrow(() -> new LessonException("'" + text
                        + "' is not a lesson's name; one looks like zookeeper/tree (lower case, '-' between words)"));
    }

    /** Empty if the text is not {@code track/name}. */
    public static Optional<LessonId> parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 0 || !isWord(text.substring(0, slash)) || !isWord(text.substring(slash + 1))) {
            return Optional.empty();
        }
        return Optional.of(new LessonId(text.substring(0, slash), text.substring(slash + 1)));
    }

    @Override
    public String toString() {
        return track + "/" + name;
    }

    /** Whether the text is a valid name for a track, lesson, check or prediction. Avoids a regex, which would delay the first prompt. */
    static boolean isWord(String text) {
        boolean wordMayEnd = false;
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            boolean isAlphanumeric = (character >= 'a' && character <= 'z') || (character >= '0' && character <= '9');
            boolean isInnerHyphen = character == '-' && wordMayEnd;
            if (!isAlphanumeric && !isInnerHyphen) {
                return false;
            }
            wordMayEnd = isAlphanumeric;
        }
        return wordMayEnd;
    }

    private static void requireWord(String text) {
        if (!isWord(text)) {
            throw new LessonException(
                    "'" + text + "' cannot be part of a lesson's name: lower case letters, digits and single '-' only");
        }
    }
}
