package quorumbook.repl.engine.jvm;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.IntConsumer;

/** What a server answers on one connection. */
final class Answers extends FilterInputStream {
    /** In bytes. Who looks again and again how things stand gets many answers, and none that is so long. */
    private static final int LONG = 32 * 1024;

    private final Lengths answers = new Lengths();
    private final Runnable each;
    private final IntConsumer longOnes;

    /**
     * @param each is run when one has come
     * @param longOnes is told how many bytes have come of long ones
     */
    Answers(InputStream server, Runnable each, IntConsumer longOnes) {
        super(server);
        this.each = each;
        this.longOnes = longOnes;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        int read = super.read(bytes, from, length);
        int end = from + Math.max(0, read);
        int at = from;
        while (at < end) {
            boolean isLong = answers.isInside() && answers.length() > LONG;
            int piece = answers.take(bytes, at, end);
            at += piece;
            if (isLong) {
                longOnes.accept(piece);
            }
            if (answers.isBetween()) {
                each.run();
            }
        }
        return read;
    }
}
