package quorumbook.lessons.text;

import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.mozilla.universalchardet.UniversalDetector;

/**
 * Decodes text that is not Unicode. The detection library works on character frequencies, so it needs a few sentences. For a file with only
 * one non-ASCII comment or name, a heuristic chooses between GB18030 (which includes GBK) and Windows-1252.
 */
final class LegacyEncoding {
    private static final Charset GB18030 = Charset.forName("GB18030");
    private static final Charset GB2312 = Charset.forName("GB2312");
    private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");

    /** The encodings accepted from the library. It also reports single-byte code pages, even for lists of Chinese or French names. */
    private static final Set<String> TRUSTED_ENCODINGS = Set.of("GB18030", "BIG5", "SHIFT_JIS", "EUC-JP", "EUC-KR");

    /** Western text rarely has four non-ASCII bytes in a row. It is kept from the library, which sometimes mistakes it for Korean. */
    private static final Pattern TWO_WIDE_CHARACTERS = Pattern.compile("[\\x80-\\xff&&[^\\xa0]]{4}");

    private static final int MIN_MATCHES_FOR_DETECTION = 6;
    private static final int FIRST_RARE_GB2312_ROW = 0xd8;
    private static final Pattern NON_ASCII = Pattern.compile("\\P{ASCII}+");

    private LegacyEncoding() {}

    /** Empty for binary data, for damaged UTF-8, and if no encoding fits. */
    static Optional<DecodedText> decode(byte[] bytes) {
        String asUtf8 = new String(bytes, StandardCharsets.UTF_8);
        if (asUtf8.indexOf('\0') >= 0 || isDamagedUtf8(asUtf8)) {
            return Optional.empty();
        }
        Optional<DecodedText> chinese = DecodedText.decodeStrictly(bytes, GB18030);
        return decodeWithDetector(bytes)
                .or(() -> chinese.filter(decoded -> looksChinese(decoded.text())))
                .or(() -> DecodedText.decodeStrictly(bytes, WINDOWS_1252))
                .or(() -> chinese);
    }

    /** Windows writes the names in a zip in its OEM code page, which in Western Europe is 850 and not 1252. */
    static Charset ofFileNames(byte[] names) {
        return decodeWithDetector(names)
                .or(() -> DecodedText.decodeStrictly(names, GB18030).filter(decoded -> looksChinese(decoded.text())))
                .map(DecodedText::encoding)
                .orElseGet(() -> Charset.forName("IBM850"));
    }

    /** Whether the text is mostly valid UTF-8. Reading such a file in another encoding would garble all of its valid characters. */
    private static boolean isDamagedUtf8(String text) {
        long invalid = text.chars().filter(each -> each == '\uFFFD').count();
        long valid = text.chars().filter(each -> each > 0x7f).count() - invalid;
        return valid >= 8 * invalid;
    }

    private static Optional<DecodedText> decodeWithDetector(byte[] bytes) {
        String raw = new String(bytes, StandardCharsets.ISO_8859_1);
        if (TWO_WIDE_CHARACTERS.matcher(raw).results().count() < MIN_MATCHES_FOR_DETECTION) {
            return Optional.empty();
        }
        UniversalDetector detector = new UniversalDetector();
        detector.handleData(bytes);
        detector.dataEnd();
        return Optional.ofNullable(detector.getDetectedCharset())
                .filter(TRUSTED_ENCODINGS::contains)
                .flatMap(name -> DecodedText.decodeStrictly(bytes, Charset.forName(name)));
    }

    /** Western text is often valid GB18030 too, but then yields single rare characters in the middle of Latin words. */
    private static boolean looksChinese(String text) {
        CharsetEncoder gb2312Encoder = GB2312.newEncoder();
        int balance = 0;
        for (MatchResult run : NON_ASCII.matcher(text).results().toList()) {
            boolean isChinese = run.group().chars().anyMatch(each -> gb2312Encoder.canEncode((char) each))
                    && !isPartOfLatinWord(text, run);
            balance += isChinese ? run.group().length() : -run.group().length();
        }
        return balance >= 0;
    }

    /** Two accented Windows-1252 letters in a row, as in Größe or CONCEIÇÃO, decode to one GB2312 character. */
    private static boolean isPartOfLatinWord(String text, MatchResult run) {
        if (run.group().length() > 1) {
            return false;
        }
        char before = run.start() == 0 ? ' ' : text.charAt(run.start() - 1);
        char after = run.end() == text.length() ? ' ' : text.charAt(run.end());
        boolean isRare = Byte.toUnsignedInt(run.group().getBytes(GB2312)[0]) >= FIRST_RARE_GB2312_ROW;
        return isRare
                ? Character.isLetter(before) || Character.isLetter(after)
                : Character.isUpperCase(before) && Character.isUpperCase(after);
    }
}
