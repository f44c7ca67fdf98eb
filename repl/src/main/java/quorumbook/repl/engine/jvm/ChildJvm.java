package quorumbook.repl.engine.jvm;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.LoggerFactory;
import quorumbook.agent.Channel;
import quorumbook.agent.FrameOutput;
import quorumbook.labs.io.DaemonThreads;
import quorumbook.labs.sandbox.ResourceLimit;
import quorumbook.labs.sandbox.SandboxedJvm;
import quorumbook.labs.text.Texts;

/** A running JVM with our agent in it. One command at a time; everything else from any thread. */
public final class ChildJvm implements AutoCloseable {
    private static final long LONGEST_REPLY_SECONDS = 10;
    private static final long STOPPING_MILLIS = 200;
    private static final long PATIENCE_MILLIS = 1500;

    private final SandboxedJvm jvm;
    private final Ground ground;
    private final Bounds bounds;
    private final Listener listener;
    private final FrameOutput frames;
    private final Gateway gateway;
    private final Attendant attendant;
    private final Allowance allowance;
    private final Hearing hearing;
    private final Exchange exchange = new Exchange();
    private volatile boolean closing;

    private ChildJvm(SandboxedJvm jvm, Ground ground, Listener listener) {
        this.jvm = jvm;
        this.ground = ground;
        this.bounds = ground.bounds();
        this.listener = listener;
        this.frames = new FrameOutput(jvm.input());
        this.allowance = new Allowance(ground, jvm::kill);
        this.gateway = new Gateway(frames, bounds.mostWaiting(), allowance::passed);
        this.attendant = new Attendant(frames, listener, bounds.mostWaiting(), jvm::kill);
        this.hearing = new Hearing(jvm, listener, exchange, gateway, attendant, allowance, this::leave);
    }

    /** Starts the JVM and returns at once; the first command waits until it is up. */
    public static ChildJvm start(Launch launch, Listener listener) throws IOException {
        ChildJvm jvm = new ChildJvm(launch.ground().start(launch), launch.ground(), listener);
        DaemonThreads.start("child-jvm-frames", jvm::listen);
        DaemonThreads.start("child-jvm-stderr", jvm.hearing::standardError);
        return jvm;
    }

    /** The id of its process, 0 where it has none on this machine. */
    public long pid() {
        return jvm.pid();
    }

    /** The processor time that it has used so far, without what it has started; nothing where that cannot be known here. */
    public Duration cpu() {
        return ProcessHandle.of(Math.max(0, pid()))
                .flatMap(process -> process.info().totalCpuDuration())
                .orElse(Duration.ZERO);
    }

    /** Whether it has come up and would answer a command at once. */
    public boolean isUp() {
        return exchange.hasGreeted() && isAlive();
    }

    public boolean isAlive() {
        return !exchange.hasEnded() && jvm.isAlive();
    }

    /**
     * Gives it these addresses to reach, {@code host:port} each, where it does not reach everything anyway.
     *
     * @param ensemble those of them that are ZooKeeper's
     */
    public void reach(Set<String> addresses, Set<String> ensemble) throws JvmEnded {
        if (!bounds.hasNetwork()) {
            awaitGreeting();
            try {
                gateway.open(addresses, ensemble);
            } catch (IOException e) {
                jvm.kill();
                throw new JvmEnded(ending());
            }
        }
    }

    /**
     * As {@link #command}, for what runs no code of the learner's: a stranger's JVM that does not reply soon was tampered
     * with, and is ended.
     */
    public byte[] quickly(byte[] command) throws JvmEnded {
        if (bounds.hasNetwork()) {
            return command(command);
        }
        awaitGreeting();
        CountDownLatch done = new CountDownLatch(1);
        DaemonThreads.start("child-jvm-patience", () -> killUnless(done));
        try {
            return command(command);
        } finally {
            done.countDown();
        }
    }

    private void killUnless(CountDownLatch done) {
        try {
            if (!done.await(LONGEST_REPLY_SECONDS, TimeUnit.SECONDS)) {
                jvm.kill();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sends a command and waits for its reply. An interrupt of the waiting thread is kept and does not end the wait. */
    public byte[] command(byte[] command) throws JvmEnded {
        awaitGreeting();
        return exchange.reply(() -> {
            try {
                frames.write(Channel.COMMAND, command);
            } catch (IOException e) {
                // It is ending: the wait for the reply says how.
                jvm.kill();
            }
        });
    }

    /** Asks what runs to stop; whether it does shows in the reply. */
    public void stop() {
        attendant.cancelQuestion();
        if (bounds.hasNetwork()) {
            writeStop();
            return;
        }
        // A stranger's JVM may read nothing any more, and must not hold up who would end it.
        Thread writing = DaemonThreads.start("child-jvm-stop", this::writeStop);
        try {
            writing.join(STOPPING_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void writeStop() {
        try {
            frames.write(Channel.STOP, new byte[0]);
        } catch (IOException e) {
            jvm.kill();
        }
    }

    /** Asks for a worker's log, which the listener gets. Returns at once, even if the JVM reads nothing. */
    public void requestLog(int instance) {
        DaemonThreads.start("child-jvm-log", () -> {
            try {
                frames.write(
                        Channel.LOG,
                        ByteBuffer.allocate(Integer.BYTES).putInt(instance).array());
            } catch (IOException e) {
                // The JVM has ended, which its calls report.
                return;
            }
        });
    }

    public void kill() {
        allowance.withdraw();
        jvm.kill();
    }

    /** As {@link #kill}; returns when it is gone. */
    public void killAndWait() throws InterruptedException {
        allowance.withdraw();
        jvm.kill();
        jvm.end();
        // By now no kernel would keep its connections.
        gateway.close();
    }

    /** Freezes it; returns when it stands still or is gone. */
    public void pause() throws IOException, InterruptedException {
        jvm.pause();
    }

    /** Lets it go on. */
    public void resume() throws IOException, InterruptedException {
        jvm.resume();
    }

    public boolean isPaused() {
        return jvm.isPaused();
    }

    /** How it ended; waits for the end. */
    public Ending ending() {
        return exchange.ending();
    }

    /** Ends it, by closing its input and if that is not enough by force. Nobody is told of this end. */
    @Override
    public void close() {
        closeWithin(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** As {@link #close}, with time to write what it writes at its end. */
    void closeWithin(long seconds) {
        closeWithin(seconds, TimeUnit.SECONDS);
    }

    private void closeWithin(long time, TimeUnit unit) {
        closing = true;
        try {
            jvm.input().close();
            if (!jvm.awaitEnd(time, unit)) {
                jvm.kill();
            }
        } catch (IOException e) {
            jvm.kill();
        } catch (InterruptedException e) {
            jvm.kill();
            Thread.currentThread().interrupt();
        }
    }

    private void awaitGreeting() throws JvmEnded {
        try {
            if (!exchange.awaitGreeting(bounds.longestStart())) {
                throw new JvmEnded(ending());
            }
        } catch (TimeoutException e) {
            hearing.lastWords().add(Texts.of("no greeting within {0} s", bounds.longestStart()));
            jvm.kill();
            throw new JvmEnded(ending());
        }
    }

    private void listen() {
        try {
            hearing.frames();
        } finally {
            end();
        }
    }

    private void leave() {
        DaemonThreads.start("child-jvm-leaving", this::endWithinPatience);
    }

    /** A shutdown hook of the learner's may never end. Who closes the JVM has a patience of their own. */
    private void endWithinPatience() {
        try {
            if (!closing && !jvm.awaitEnd(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)) {
                jvm.kill();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void end() {
        attendant.cancelQuestion();
        endWithinPatience();
        SandboxedJvm.End end = new SandboxedJvm.End(-1, Optional.empty(), true);
        try {
            end = jvm.end();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        gateway.close();
        Optional<ResourceLimit> reached = allowance.reached().or(end::limit);
        reached.ifPresent(ground::noted);
        boolean taken = !end.seen() && reached.isEmpty();
        Ending ending = new Ending(
                end.status(),
                exchange.hasGreeted(),
                hearing.isLeaving(),
                hearing.lastWords().toString(),
                reached,
                taken);
        if (!closing && !ending.orderly() && !ending.lastWords().isBlank()) {
            LoggerFactory.getLogger(ChildJvm.class)
                    .error("A child JVM ended with status {}:\n{}", end.status(), ending.lastWords());
        }
        if ((taken || !ending.started()) && !closing && !allowance.isWithdrawn()) {
            ground.failed(ending.inWords());
        }
        if (!exchange.end(ending) && !closing) {
            listener.ended(ending);
        }
    }
}
