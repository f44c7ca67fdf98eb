package quorumbook.repl.grading.intake;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import quorumbook.repl.file.SavedText;

/** Bytes of a submission as text, as {@link SavedText} takes it: line ends of one kind, nothing that a terminal would obey. */
final class SubmittedText {
    static final int LARGEST = SavedText.LARGEST_SUBMISSION;

    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private SubmittedText() {}

    /** @throws Refusal that says in which line something is no text */
    static String of(byte[] bytes, String shown) throws Refusal {
        CharBuffer chars = CharBuffer.allocate(bytes.length);
        ByteBuffer in = ByteBuffer.wrap(bytes);
        Charset encoding = SavedText.encoding(bytes);
        CoderResult result = encoding.newDecoder().decode(in, chars, true);
        if (result.isError()) {
            throw new Refusal(shown + " is not text in " + encoding + ": byte " + in.position() + ", in line "
                    + lines(bytes, in.position()) + ", is no character.");
        }
        String text = chars.flip().toString();
        // Editors on Windows begin a file with it, and end lines in their own way: no fault, and no part of the text.
        String plain = (text.indexOf(BYTE_ORDER_MARK) == 0 ? text.substring(1) : text)
                .replace("\r\n", "\n")
                .replace('\r', '\n');
        refuseControls(plain, shown);
        return plain;
    }

    private static long lines(byte[] bytes, int before) {
        long line = 1;
        for (int at = 0; at < before; at++) {
            if (bytes[at] == '\n') {
                line++;
            }
        }
        return line;
    }

    private static void refuseControls(String text, String shown) throws Refusal {
        int line = 1;
        for (int at = 0; at < text.length(); at++) {
            char each = text.charAt(at);
            if (each == '\n') {
                line++;
            } else if (Character.isISOControl(each) && each != '\t' && each != '\f') {
                throw new Refusal(shown + " has a control character (" + String.format("U+%04X", (int) each)
                        + ") in line " + line + "; write it as an escape.");
            }
        }
    }
}
