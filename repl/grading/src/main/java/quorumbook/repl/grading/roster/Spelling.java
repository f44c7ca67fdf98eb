package quorumbook.repl.grading.roster;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Normal forms of names and ids, for comparing them. */
public final class Spelling {
    /** Latin accents and similar marks. The vowel signs of other scripts are kept, because they distinguish names. */
    private static final Pattern ACCENTS = Pattern.compile("\\p{InCombiningDiacriticalMarks}");

    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{N}\\p{M}]+");
    private static final Pattern LEADING_ZEROS = Pattern.compile("^0+(?=\\d+$)");

    private static final Pattern WITHIN_A_WORD =
            Pattern.compile("(?<=\\p{IsHan})|(?=\\p{IsHan})|(?<=\\d)(?=\\D)|(?<=\\D)(?=\\d)");

    private Spelling() {}

    /** Removes case, accents, spaces and punctuation: {@code Zoé O'Neil} gives {@code zoeoneil}. */
    public static String letters(String text) {
        return String.join("", words(text));
    }

    /** The {@link #letters} of the name for each rotation of its words, since the family name may be first or last. */
    static Set<String> rotations(String name) {
        List<String> words = new ArrayList<>(words(name));
        Set<String> rotations = new HashSet<>();
        for (int i = 0; i < words.size(); i++) {
            rotations.add(String.join("", words));
            Collections.rotate(words, 1);
        }
        return rotations;
    }

    /** What is left of a name whatever encoding it is read in. Empty if the whole name is ASCII, so that it cannot be garbled. */
    static Optional<String> asciiPart(String name) {
        String ascii = Normalizer.normalize(name, Normalizer.Form.NFC).replaceAll("\\P{ASCII}", "");
        return Optional.of(ascii).filter(any -> !ascii.equals(name));
    }

    /** Normalises an id. It removes leading zeros, because a spreadsheet saves 007123 as 7123. */
    static String id(String id) {
        String lower = Normalizer.normalize(id.strip(), Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
        return LEADING_ZEROS.matcher(lower).replaceFirst("");
    }

    /** Splits a text into words, numbers and single Chinese characters, even where no space separates them. */
    public static List<String> parts(String text) {
        return words(text).stream().flatMap(WITHIN_A_WORD::splitAsStream).toList();
    }

    /** Whether both texts have letters of one writing system, such as Latin or Han. */
    static boolean shareScript(String one, String other) {
        return !Collections.disjoint(scripts(one), scripts(other));
    }

    private static List<Character.UnicodeScript> scripts(String text) {
        return text.codePoints()
                .filter(Character::isLetter)
                .mapToObj(Character.UnicodeScript::of)
                .toList();
    }

    private static List<String> words(String text) {
        String plain = ACCENTS.matcher(Normalizer.normalize(text, Normalizer.Form.NFKD))
                .replaceAll("");
        return BETWEEN_WORDS
                .splitAsStream(plain.toLowerCase(Locale.ROOT))
                .filter(word -> !word.isEmpty())
                .toList();
    }
}
