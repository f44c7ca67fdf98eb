package quorumbook.agent;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A report on its way.
 *
 * @param number by which its receipt is known
 * @param overlaps how many of the reports before it had not returned when it was called
 * @param instance the id of the {@link Instance} that reports, or 0 for a program that has the JVM to itself
 */
public record Reported(int number, String what, String value, int overlaps, int instance) {
    byte[] bytes() {
        byte[] whatBytes = what.getBytes(StandardCharsets.UTF_8);
        byte[] valueBytes = value.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(5 * Integer.BYTES + whatBytes.length + valueBytes.length)
                .putInt(number)
                .putInt(whatBytes.length)
                .put(whatBytes)
                .putInt(valueBytes.length)
                .put(valueBytes)
                .putInt(overlaps)
                .putInt(instance)
                .array();
    }

    public static Reported read(byte[] payload) throws IOException {
        try (DataInputStream in = Message.open(payload)) {
            return new Reported(in.readInt(), Text.read(in), Text.read(in), in.readInt(), in.readInt());
        }
    }

    /** What is sent back once it was taken in. */
    public byte[] receipt() {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    static int number(byte[] receipt) {
        return ByteBuffer.wrap(receipt).getInt();
    }
}
