package quorumbook.lessons;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Finds suggestions for "did you mean": the known words with the smallest edit distance to what was written. */
public final class Nearest {
    private static final int MAX_SUGGESTIONS = 3;

    private Nearest() {}

    /**
     * Returns at most three words, nearest first. A word must start with the written text, or differ from it in at most a third of its
     * characters (two are allowed for short texts).
     */
    public static List<String> of(String written, Collection<String> known) {
        return known.stream()
                .filter(word -> word.startsWith(written) || isNear(written, word))
                .sorted(Comparator.comparingInt((String word) -> distance(written, word))
                        .thenComparing(Comparator.naturalOrder()))
                .limit(MAX_SUGGESTIONS)
                .toList();
    }

    /** Two edits turn almost any short word into another, so a text of up to three characters must be an anagram to allow two edits. */
    private static boolean isNear(String written, String known) {
        int distance = distance(written, known);
        if (written.length() <= 3 && distance == 2) {
            return Arrays.equals(
                    written.chars().sorted().toArray(), known.chars().sorted().toArray());
        }
        return distance <= Math.max(2, written.length() / 3);
    }

    /** The Levenshtein distance to the known word or to its part after the slash, so that "tree" is near "zookeeper/tree". */
    private static int distance(String written, String known) {
        int slash = known.indexOf('/');
        int whole = levenshtein(written, known);
        return slash < 0 ? whole : Math.min(whole, levenshtein(written, known.substring(slash + 1)));
    }

    private static int levenshtein(String a, String b) {
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int change = a.charAt(i - 1) == b.charAt(j - 1) ? diagonal : diagonal + 1;
                diagonal = row[j];
                row[j] = Math.min(change, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[b.length()];
    }
}
