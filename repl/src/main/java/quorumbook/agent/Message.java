package quorumbook.agent;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;

/** Bytes of a command or a reply: one byte that says which, then its fields. */
public final class Message {
    private Message() {}

    /** Writes the fields of a message. */
    @FunctionalInterface
    public interface Fields {
        void write(DataOutputStream out) throws IOException;
    }

    public static byte[] of(Op op, Fields fields) {
        return bytes(op.ordinal(), fields);
    }

    public static byte[] of(Answer answer, Fields fields) {
        return bytes(answer.ordinal(), fields);
    }

    public static byte[] of(Answer answer, String text) {
        return bytes(answer.ordinal(), out -> Text.write(out, text));
    }

    /** The stack trace follows the description, for the log. */
    public static byte[] broken(Throwable failure) {
        return of(Answer.BROKEN, out -> {
            Text.write(out, failure.toString());
            Text.write(out, stackTrace(failure));
        });
    }

    public static String stackTrace(Throwable failure) {
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        return trace.toString();
    }

    public static DataInputStream open(byte[] message) {
        return new DataInputStream(new ByteArrayInputStream(message));
    }

    private static byte[] bytes(int kind, Fields fields) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(kind);
            fields.write(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
