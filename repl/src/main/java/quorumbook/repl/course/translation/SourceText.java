package quorumbook.repl.course.translation;

import java.util.regex.Pattern;

/**
 * An English text that needs a translation.
 *
 * @param note what a translator should know: where it is used, and what its arguments are
 */
public record SourceText(String english, boolean isAnswer, String note) {
    private static final Pattern NO_PROSE = Pattern.compile("`[^`]*`|\\$\\{[\\w-]+}");
    private static final Pattern WORD = Pattern.compile("\\p{L}{2}");

    public SourceText {
        english = english.strip();
    }

    boolean hasWords() {
        return WORD.matcher(NO_PROSE.matcher(english).replaceAll("")).find();
    }
}
