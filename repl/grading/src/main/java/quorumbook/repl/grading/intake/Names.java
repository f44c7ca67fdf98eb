package quorumbook.repl.grading.intake;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;

/** Sanitises names that a learner has chosen, for use as keys and in messages. */
final class Names {
    private static final int MAX_KEY_BYTES = 72;
    private static final int MAX_PRINTED_CHARACTERS = 120;
    private static final Set<Integer> INVISIBLE_LETTERS =
            Set.of(0x034f, 0x115f, 0x1160, 0x17b4, 0x17b5, 0x180b, 0x180c, 0x180d, 0x180f, 0x3164, 0xffa0);
    private static final Pattern WINDOWS_DEVICE =
            Pattern.compile("(con|prn|aux|nul|com[0-9]|lpt[0-9])(\\..*)?", Pattern.CASE_INSENSITIVE);

    private Names() {}

    /**
     * Makes the key that identifies a learner in file names and tables. A key consists of letters of any alphabet, digits and {@code . _ -
     * @ +}. It begins with a letter, a digit or an underscore, so that no shell, spreadsheet or web page gives it a special meaning.
     */
    static String key(String name) {
        String normal = Normalizer.normalize(name, Normalizer.Form.NFC);
        StringBuilder kept = new StringBuilder();
        normal.codePoints().map(each -> isAllowedInKey(each) ? each : '-').forEach(kept::appendCodePoint);
        String key = kept.toString()
                .replaceAll("\\.{2,}", ".")
                .replaceAll("-{2,}", "-")
                .replaceAll("^[^\\p{L}\\p{N}_]+", "")
                .replaceAll("[.-]+$", "");
        if (key.isEmpty()) {
            key = "learner";
        }
        if (bytes(key) > MAX_KEY_BYTES) {
            String hash = DigestUtils.sha256Hex(name).substring(0, 8);
            key = cut(key, MAX_KEY_BYTES - hash.length() - 1).replaceAll("[.-]+$", "") + "-" + hash;
        }
        return WINDOWS_DEVICE.matcher(key).matches() ? "_" + key : key;
    }

    private static boolean isAllowedInKey(int codePoint) {
        if (INVISIBLE_LETTERS.contains(codePoint) || isVariationSelector(codePoint)) {
            return false;
        }
        int type = Character.getType(codePoint);
        return Character.isLetterOrDigit(codePoint)
                || type == Character.NON_SPACING_MARK
                || type == Character.COMBINING_SPACING_MARK
                || "._-@+".indexOf(codePoint) >= 0;
    }

    private static boolean isVariationSelector(int codePoint) {
        return codePoint >= 0xfe00 && codePoint <= 0xfe0f || codePoint >= 0xe0100 && codePoint <= 0xe01ef;
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    private static String cut(String text, int maxBytes) {
        String cut = text;
        while (bytes(cut) > maxBytes) {
            cut = cut.substring(0, cut.offsetByCodePoints(cut.length(), -1));
        }
        return cut;
    }

    /** Normalises case and Unicode. Two keys with the same result would name the same file on some file systems. */
    static String folded(String key) {
        return Normalizer.normalize(key, Normalizer.Form.NFKC)
                .toUpperCase(Locale.ROOT)
                .toLowerCase(Locale.ROOT);
    }

    /** Makes a name, or a library's message that contains one, safe to print: escapes control and invisible characters, and truncates. */
    static String printable(String name) {
        StringBuilder shown = new StringBuilder();
        name.codePoints().limit(MAX_PRINTED_CHARACTERS).forEach(codePoint -> {
            if (isHarmless(codePoint)) {
                shown.appendCodePoint(codePoint);
            } else {
                shown.append(String.format("\\u{%x}", codePoint));
            }
        });
        return name.codePointCount(0, name.length()) > MAX_PRINTED_CHARACTERS ? shown + "…" : shown.toString();
    }

    private static boolean isHarmless(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            default -> !INVISIBLE_LETTERS.contains(codePoint);
        };
    }
}
