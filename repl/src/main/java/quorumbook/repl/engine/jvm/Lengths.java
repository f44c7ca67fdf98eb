package quorumbook.repl.engine.jvm;

/** Finds the messages in a stream of them, each with its length in four bytes in front, as ZooKeeper and Kafka write them. */
final class Lengths {
    private int length;
    /** How many bytes of it are known. */
    private int known;
    /** Of the message, after its length. */
    private int left;

    /** Whether the next byte is the first of another message. */
    boolean isBetween() {
        return known == 0 && left == 0;
    }

    /** Whether the next byte belongs to a message whose length is known. */
    boolean isInside() {
        return left > 0;
    }

    /** That of the message whose length was read last. */
    int length() {
        return length;
    }

    /** Takes what comes next: one byte of a length, or what there is of one message. Returns how many bytes that were. */
    int take(byte[] bytes, int from, int to) {
        if (left > 0) {
            int piece = Math.min(left, to - from);
            left -= piece;
            return piece;
        }
        length = (known == 0 ? 0 : length << Byte.SIZE) | Byte.toUnsignedInt(bytes[from]);
        known++;
        if (known == Integer.BYTES) {
            left = Math.max(0, length);
            known = 0;
        }
        return 1;
    }
}
