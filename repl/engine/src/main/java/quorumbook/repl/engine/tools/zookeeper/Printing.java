package quorumbook.repl.engine.tools.zookeeper;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** A {@link PrintStream} that passes complete lines to a consumer, and any remaining text when it is closed. */
final class Printing extends PrintStream {
    private final Consumer<String> consumer;
    private final Lines lines;

    private Printing(Lines lines, Consumer<String> consumer) {
        super(lines, false, StandardCharsets.UTF_8);
        this.lines = lines;
        this.consumer = consumer;
    }

    static Printing to(Consumer<String> consumer) {
        return new Printing(new Lines(consumer), consumer);
    }

    @Override
    public void close() {
        flush();
        lines.giveAll(consumer);
    }

    /** Buffers bytes up to the end of a line, so that a multi-byte character is never split. */
    private static final class Lines extends ByteArrayOutputStream {
        private final Consumer<String> consumer;

        Lines(Consumer<String> consumer) {
            this.consumer = consumer;
        }

        @Override
        public synchronized void write(byte[] bytes, int from, int length) {
            super.write(bytes, from, length);
            if (count > 0 && buf[count - 1] == '\n') {
                giveAll(consumer);
            }
        }

        synchronized void giveAll(Consumer<String> to) {
            if (count > 0) {
                to.accept(toString(StandardCharsets.UTF_8));
                reset();
            }
        }
    }
}
