package quorumbook.labs.fault;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;
import quorumbook.labs.io.FrameScanner;

/** Splits a stream into frames. A frame is a four-byte length, followed by that many bytes. */
final class FrameReader {
    /** The limit on a frame's length. A four-letter command such as srvr, read as a length, exceeds it, and no real frame does. */
    private static final int MAX_FRAME_LENGTH = 0x20000000;

    private static final int CHUNK_BYTES = 8 * 1024;

    private final InputStream in;
    private final FrameScanner scanner = new FrameScanner();
    private final byte[] chunk = new byte[CHUNK_BYTES];
    private int position;
    private int end;

    FrameReader(InputStream in) {
        this.in = in;
    }

    /** The next frame, including its length prefix. Empty at the end of the stream. */
    Optional<byte[]> next() throws IOException {
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        while (fill()) {
            int byteCount = scanner.take(chunk, position, end);
            frame.write(chunk, position, byteCount);
            position += byteCount;
            if (frame.size() == Integer.BYTES && (scanner.length() < 0 || scanner.length() >= MAX_FRAME_LENGTH)) {
                throw new IOException("a frame of " + scanner.length() + " bytes");
            }
            if (scanner.isAtBoundary()) {
                return Optional.of(frame.toByteArray());
            }
        }
        if (frame.size() > 0) {
            throw new EOFException();
        }
        return Optional.empty();
    }

    /** The bytes that have arrived, without regard to frames. Empty at the end of the stream. */
    Optional<byte[]> nextBytes() throws IOException {
        if (!fill()) {
            return Optional.empty();
        }
        byte[] rest = Arrays.copyOfRange(chunk, position, end);
        position = end;
        return Optional.of(rest);
    }

    /** Whether the stream begins with a four-letter command in plain text instead of a frame. Waits for the first bytes. */
    boolean isText() throws IOException {
        return fill() && Byte.toUnsignedInt(chunk[position]) >= MAX_FRAME_LENGTH >>> 24;
    }

    /** Waits until there is an unread byte, and returns false at the end of the stream. */
    private boolean fill() throws IOException {
        if (position == end) {
            end = Math.max(0, in.read(chunk));
            position = 0;
        }
        return position < end;
    }
}
