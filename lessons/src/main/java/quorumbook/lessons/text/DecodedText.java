package quorumbook.lessons.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.tika.detect.BOMDetector;
import org.apache.tika.detect.CompositeEncodingDetector;
import org.apache.tika.detect.EncodingDetector;
import org.apache.tika.detect.EncodingResult;
import org.apache.tika.io.TikaInputStream;
import org.apache.tika.metadata.Metadata;
import org.apache.tika.ml.chardetect.MojibusterEncodingDetector;
import org.apache.tika.parser.ParseContext;
import org.jspecify.annotations.Nullable;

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
        // Almost every file is UTF-8, and loading the detector would delay each start by 0.4 s. Zero bytes are valid
        // UTF-8, but usually mean UTF-16.
        Optional<DecodedText> utf8 = decode(bytes, UTF_8);
        if (utf8.filter(each -> each.text.indexOf('\0') < 0).isPresent()) {
            return utf8.get();
        }
        Charset detected = Detector.encodingOf(bytes);
        return decode(bytes, detected)
                .filter(each -> each.text.indexOf('\0') < 0)
                .or(() -> utf8)
                .orElseThrow(() -> undecodable(bytes, detected));
    }

    /** Whether the encoding was guessed from the content. UTF-8 and UTF-16 are recognised reliably. */
    public boolean isGuessed() {
        return !encoding.name().startsWith("UTF-");
    }

    /** Empty if any byte is invalid in that encoding. */
    private static Optional<DecodedText> decode(byte[] bytes, Charset encoding) {
        try {
            String text = encoding.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            return Optional.of(new DecodedText(text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text, encoding));
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    /** A class of its own, so that the library and its model are loaded at their first use. */
    private static final class Detector {
        private static @Nullable EncodingDetector detector;

        static synchronized Charset encodingOf(byte[] bytes) {
            try (TikaInputStream in = TikaInputStream.get(bytes)) {
                if (detector == null) {
                    detector =
                            new CompositeEncodingDetector(List.of(new BOMDetector(), new MojibusterEncodingDetector()));
                }
                return detector.detect(in, new Metadata(), new ParseContext()).stream()
                        .map(EncodingResult::getDecodeAs)
                        .findFirst()
                        .orElse(UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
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
