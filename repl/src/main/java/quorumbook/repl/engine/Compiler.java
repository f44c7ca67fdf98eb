package quorumbook.repl.engine;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import quorumbook.labs.io.DaemonThreads;
import quorumbook.repl.engine.jvm.ProcessJvm;

/** A compiler in a JVM of its own, asked one thing at a time. It is ended when it takes too long over one. */
final class Compiler implements AutoCloseable {
    /** What a compilation may cost the processor: what a person writes takes a hundredth of it. */
    private static final Duration MOST_CPU = Duration.ofSeconds(10);
    /** On a machine so busy that the processor time does not come together. */
    private static final Duration LONGEST = Duration.ofSeconds(90);

    private static final long BETWEEN_LOOKS_MILLIS = 200;
    private static final long LEAVING_MILLIS = 1_000;

    private final ProcessJvm jvm;
    private final DataInputStream in;
    private final DataOutputStream out;
    private volatile boolean ended;
    private volatile boolean late;
    private volatile boolean killed;

    Compiler(ProcessJvm jvm) {
        this.jvm = jvm;
        this.in = new DataInputStream(new BufferedInputStream(jvm.output(), 1 << 16));
        this.out = new DataOutputStream(new BufferedOutputStream(jvm.input(), 1 << 16));
        DaemonThreads.start("compiler-stderr", this::drain);
    }

    /** What it says in the end, and whether that is what was asked for. */
    record Said(Response response, byte[] content) {}

    boolean isAlive() {
        return !ended && jvm.isAlive();
    }

    /**
     * Whether it ended by no fault of what it compiled: the machine has not given it its processor time, or was short of memory
     * and has killed it.
     */
    boolean wasStarved() {
        return late || killed;
    }

    /** The processor time that it has used so far. */
    Duration cpu() {
        return Duration.ofMillis(jvm.cpuMillis());
    }

    /**
     * Asks, and runs its errands until it has said what was asked for. The time that errands take is not its own.
     *
     * @return nothing if it ended instead, or was ended
     */
    Optional<Said> ask(Request request, byte[] content, Errands errands) {
        try {
            out.writeByte(request.ordinal());
            Wire.bytes(out, content);
            out.flush();
            while (true) {
                Said said = hear();
                switch (said.response()) {
                    case PERFORM -> reply(errands.perform(said.content()));
                    case LOAD -> reply(errands.load(said.content()));
                    case AGAIN -> errands.again(said.content());
                    default -> {
                        return Optional.of(said);
                    }
                }
            }
        } catch (IOException e) {
            killed = !ended && wasKilled();
            close();
            return Optional.empty();
        }
    }

    private boolean wasKilled() {
        try {
            return jvm.awaitEnd(LEAVING_MILLIS, TimeUnit.MILLISECONDS)
                    && !jvm.end().seen();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void reply(byte[] content) throws IOException {
        Wire.bytes(out, content);
        out.flush();
    }

    private Said hear() throws IOException {
        CountDownLatch heard = new CountDownLatch(1);
        Duration before = cpu();
        DaemonThreads.start("compiler-watch", () -> watch(heard, before));
        try {
            Response response = Response.values()[in.readByte()];
            return new Said(response, Wire.bytes(in));
        } finally {
            heard.countDown();
        }
    }

    private void watch(CountDownLatch heard, Duration before) {
        long end = System.nanoTime() + LONGEST.toNanos();
        try {
            while (!heard.await(BETWEEN_LOOKS_MILLIS, TimeUnit.MILLISECONDS)) {
                late = System.nanoTime() > end;
                if (late || cpu().minus(before).compareTo(MOST_CPU) > 0) {
                    close();
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** What the JVM itself complains of, so that it never waits to be read. */
    private void drain() {
        try {
            jvm.errors().skip(Long.MAX_VALUE);
        } catch (IOException e) {
            // It is gone.
            return;
        }
    }

    @Override
    public void close() {
        ended = true;
        jvm.kill();
    }
}
