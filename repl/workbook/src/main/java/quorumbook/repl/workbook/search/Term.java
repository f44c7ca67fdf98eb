package quorumbook.repl.workbook.search;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * One search term of a query.
 *
 * @param spellings the term's normalized spellings; a text contains the term if it contains any spelling
 * @param lessons the ids of the lessons that teach the term, best first
 */
record Term(List<String> spellings, List<String> lessons) {
    private static final Pattern PUNCTUATION = Pattern.compile("[^\\p{L}\\p{N}]");

    Term(String... spellings) {
        this(List.of(spellings), List.of());
    }

    /** The text in lower case, with a space for each punctuation mark, so that "exactly-once" equals "Exactly once". */
    static String normalized(String text) {
        return PUNCTUATION.matcher(text.toLowerCase(Locale.ROOT)).replaceAll(" ");
    }

    boolean isIn(String normalized) {
        return indexIn(normalized) >= 0;
    }

    /** The index of a match, or -1. Latin letters match only at the start of a word: "lock" is in "locks", but not in "block". */
    int indexIn(String normalized) {
        for (String spelling : spellings) {
            for (int at = normalized.indexOf(spelling); at >= 0; at = normalized.indexOf(spelling, at + 1)) {
                if (at == 0 || !isLatin(spelling.charAt(0)) || !isLatin(normalized.charAt(at - 1))) {
                    return at;
                }
            }
        }
        return -1;
    }

    private static boolean isLatin(char character) {
        return character >= 'a' && character <= 'z';
    }
}
