package quorumbook.repl.classroom.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import quorumbook.labs.history.History;
import quorumbook.labs.history.HistoryFile;
import quorumbook.lessons.text.LimitedInput;

/**
 * The data from which the receiver renders a failure's page. No HTML is sent, so the page is in its reader's language, and runs no script
 * from another machine.
 *
 * @param check the id of one of the exercise's failed checks
 * @param events the indices of the events in the history at which the check failed
 * @param history compressed with gzip and encoded in Base64, as is {@code submission}
 */
public record FailingCase(String check, List<Integer> events, String history, String submission) {
    /** Small enough that the failing cases of all programming exercises fit into one response. */
    private static final int MAX_CHARACTERS = 20_000;

    private static final int MAX_UNPACKED_BYTES = 4 << 20;

    /** Compresses the data. Empty if the result is too large to be sent. */
    public static Optional<FailingCase> of(String check, List<Integer> events, History history, String submission) {
        return of(check, events, history, submission, MAX_CHARACTERS);
    }

    static Optional<FailingCase> of(String check, List<Integer> events, History history, String submission, int limit) {
        try {
            return Optional.of(new FailingCase(check, events, pack(HistoryFile.text("", history)), pack(submission)))
                    .filter(packed -> packed.history.length() + packed.submission.length() <= limit);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public History readHistory() throws IOException {
        return HistoryFile.parse(check, unpack(history)).history();
    }

    public String readSubmission() throws IOException {
        return unpack(submission);
    }

    private static String pack(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(UTF_8));
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    private static String unpack(String packed) throws IOException {
        try (InputStream in =
                new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(packed)))) {
            return new String(LimitedInput.read(in, MAX_UNPACKED_BYTES), UTF_8);
        }
    }
}
