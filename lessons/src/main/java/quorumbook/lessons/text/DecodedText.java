package quorumbook.lessons.text;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The content of a text file, with the encoding that it was read in.
 *
 * @param text without a byte order mark; line ends are as in the file
 */
public record DecodedText(String text, Charset encoding) {
    /** The size limit of a file that a person writes, such as a lesson, a syllabus or a rubric. */
    public static final int MAX_FILE_BYTES = 1024 * 1024;

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /** @throws NotTextException as {@link #of}, and if the file exceeds {@link #MAX_FILE_BYTES} */
    public static DecodedText read(Path file) throws IOException {
        return of(LimitedInput.read(file, MAX_FILE_BYTES));
    }

    /** @throws NotTextException if the bytes are in no supported encoding, or in a format such as RTF or .docx */
    public static DecodedText of(byte[] bytes) throws NotTextException {
        Optional<String> format = FileFormat.of(bytes);
        if (format.isPresent()) {
            throw new NotTextException("{0} is {1}, not plain text; save its content as plain text", format.get());
        }
        return ofAnyFormat(bytes);
    }

    /** Decodes without rejecting formats such as HTML or RTF. This is for data that is passed on unparsed. */
    public static DecodedText ofAnyFormat(byte[] bytes) throws NotTextException {
        Optional<Charset> unicode = encodingFromByteOrderMark(bytes).or(() -> unmarkedUtf16(bytes));
        Charset expected = unicode.orElse(UTF_8);
        Optional<DecodedText> decoded = decodeStrictly(bytes, expected);
        if (decoded.isEmpty() && unicode.isEmpty()) {
            decoded = LegacyEncoding.decode(bytes);
        }
        return decoded.orElseThrow(() -> undecodable(bytes, expected));
    }

    /** Returns an encoding that can decode all file names of a zip. {@code names} has one name per line. */
    public static Charset encodingOfFileNames(byte[] names) {
        return decodeStrictly(names, UTF_8).isPresent() ? UTF_8 : LegacyEncoding.ofFileNames(names);
    }

    /** Whether the encoding was guessed from the content. UTF-8 and UTF-16 are recognised reliably. */
    public boolean isGuessed() {
        return !encoding.name().startsWith("UTF-");
    }

    /** Empty if any byte is invalid in that encoding. */
    static Optional<DecodedText> decodeStrictly(byte[] bytes, Charset encoding) {
        try {
            String text = encoding.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            return Optional.of(new DecodedText(text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text, encoding));
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    private static Optional<Charset> encodingFromByteOrderMark(byte[] bytes) {
        if (startsWith(bytes, 0xff, 0xfe) || startsWith(bytes, 0xfe, 0xff)) {
            return Optional.of(UTF_16);
        }
        return startsWith(bytes, 0xef, 0xbb, 0xbf) ? Optional.of(UTF_8) : Optional.empty();
    }

    private static boolean startsWith(byte[] bytes, int... start) {
        for (int at = 0; at < start.length; at++) {
            if (at == bytes.length || bytes[at] != (byte) start[at]) {
                return false;
            }
        }
        return true;
    }

    /** In UTF-16 each ASCII character has one zero byte, always at even or always at odd positions. Other text has no zero bytes. */
    private static Optional<Charset> unmarkedUtf16(byte[] bytes) {
        int[] zeros = new int[2];
        for (int at = 0; at < bytes.length; at++) {
            zeros[at % 2] += bytes[at] == 0 ? 1 : 0;
        }
        int most = Math.max(zeros[0], zeros[1]);
        boolean isUtf16 = most > 1 && most > bytes.length / 8 && most > 4 * Math.min(zeros[0], zeros[1]);
        return isUtf16 ? Optional.of(zeros[0] > zeros[1] ? UTF_16BE : UTF_16LE) : Optional.empty();
    }

    private static NotTextException undecodable(byte[] bytes, Charset expected) {
        String text = new String(bytes, expected);
        if (text.indexOf('\0') >= 0) {
            return new NotTextException("{0} is a binary file, not plain text");
        }
        long line = text.substring(0, text.indexOf('\uFFFD') + 1).lines().count();
        return new NotTextException(
                "{0} has bytes in line {1} that are not valid {2}, and no other encoding fits; save it as UTF-8",
                line, expected);
    }
}
