package quorumbook.repl.runtime;

import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import quorumbook.labs.Attempt;
import quorumbook.labs.Bench;
import quorumbook.labs.Lab;
import quorumbook.labs.cluster.Backend;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.Progress;
import quorumbook.labs.cluster.Run;
import quorumbook.labs.fault.Demands;
import quorumbook.labs.io.DaemonThreads;
import quorumbook.labs.observe.ClusterWatch;
import quorumbook.labs.reset.BrokerRecovery;
import quorumbook.labs.reset.Reset;
import quorumbook.labs.reset.ResetResult;

/** Keeps the one cluster that is in use: cleaned for the next attempt where that can be proved, else started anew. */
public final class Clusters implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Clusters.class);
    private static final Duration READY = Duration.ofSeconds(120);

    private final Backend backend;
    private final Run run;
    private final Spare spare;
    private volatile Optional<Live> live = Optional.empty();
    private Optional<Attempt> last = Optional.empty();
    /** What may make a spare of the servers of the last attempt. */
    private Optional<BrokerRecovery> recovery = Optional.empty();
    /** What ends a cluster that was given up for a spare one. */
    private Optional<Thread> ending = Optional.empty();

    /** The shape that {@link #startAhead} has asked for during this attempt. */
    private Optional<ClusterSpec> ahead = Optional.empty();

    private boolean looksAhead;
    private volatile boolean ended;

    public Clusters(Backend backend, Run run) {
        this.backend = backend;
        this.run = run;
        this.spare = new Spare(backend, run, Clock.systemUTC());
    }

    /** A running cluster and the watch over it. */
    public record Live(Cluster cluster, ClusterWatch watch) implements AutoCloseable {
        @Override
        public void close() {
            watch.close();
            cluster.close();
        }
    }

    public Backend backend() {
        return backend;
    }

    /**
     * Begins an attempt on the cluster that is there, if it has the shape and can be proved clean, else on a new one. On the
     * spare one if that stands ready, even if servers run again that were down when it was wanted: one of the two has to go,
     * unless we {@link #lookAhead}.
     */
    public synchronized Attempt begin(Lab lab, long seed, Progress progress) throws Exception {
        refuseWhatCannotBeDone(lab);
        ClusterSpec shape = lab.cluster(lab.given(seed));
        if (!spare.has(shape)) {
            spare.close();
        }
        boolean fits = last.isPresent()
                && last.get().cluster().spec().equals(shape)
                && meetsDemands(last.get().cluster(), lab);
        if (fits && (looksAhead || !spare.isReady())) {
            progress.phase("cleaning the cluster");
            ResetResult result = Reset.clean(last.get().bench());
            if (result instanceof ResetResult.Clean) {
                progress.phase("preparing the exercise");
                Attempt before = last.get();
                last = Optional.empty();
                return remembered(Attempt.begin(lab, before, seed));
            }
            LOG.warn("another cluster is taken, since the old one is not reusable: {}", result);
        }
        Attempt attempt = beginFresh(lab, seed, progress);
        if (looksAhead && (fits || isNotReusable(attempt))) {
            recovery = BrokerRecovery.from(attempt.bench());
            spareFor(attempt);
        }
        return attempt;
    }

    /** Begins an attempt on another cluster than the one that is there. */
    public synchronized Attempt beginFresh(Lab lab, long seed, Progress progress) throws Exception {
        refuseWhatCannotBeDone(lab);
        ClusterSpec shape = lab.cluster(lab.given(seed));
        backend.pullRequired(shape, lab.demands(), progress);
        if (!meetsDemands(fresh(shape, progress).cluster(), lab)) {
            // It was a spare that started as processes, before the image had arrived.
            fresh(shape, progress);
        }
        ZooKeeperPreload.awaitFor(shape, progress);
        progress.phase("preparing the exercise");
        Attempt attempt = remembered(Attempt.begin(lab, live.orElseThrow().cluster(), seed));
        Reset.rehearse(attempt.bench());
        return attempt;
    }

    private static boolean meetsDemands(Cluster cluster, Lab lab) {
        return Capability.missing(lab.demands(), cluster.capabilities()).isEmpty();
    }

    /** Why no attempt at that lab can begin here, however its servers are. */
    public Optional<String> refusal(Lab lab) {
        return Demands.refusal(lab.demands(), backend.name(), backend.capabilities(lab.cluster()));
    }

    /** Before any server is started for it. */
    private void refuseWhatCannotBeDone(Lab lab) {
        refusal(lab).ifPresent(sentence -> {
            throw new ClusterException(sentence);
        });
    }

    private Attempt remembered(Attempt attempt) {
        last = Optional.of(attempt);
        ahead = Optional.empty();
        return attempt;
    }

    private void forget() {
        last.ifPresent(Attempt::close);
        last = Optional.empty();
        recovery = Optional.empty();
    }

    /** A ready cluster of that shape that nobody has used, or that was recovered since. */
    public synchronized Live fresh(ClusterSpec shape, Progress progress) {
        if (ended) {
            drop();
            throw new ClusterException("The workbook is closing.");
        }
        try {
            if (spare.has(shape) && recovery.isEmpty()) {
                // While the spare is awaited, the old servers must not be shown as those of the new attempt.
                dropMeanwhile();
            }
            Optional<Cluster> ready = spare.take(shape, progress);
            if (ready.isPresent()) {
                recovery.ifPresent(this::recoverMeanwhile);
                watch(ready.get());
            } else {
                drop();
                ending.ifPresent(Clusters::await);
                backend.bringUp(shape, run, READY, progress, this::watch);
            }
            return live.orElseThrow();
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Also of a cluster that is only starting, so that it can be seen to start. */
    private void watch(Cluster cluster) {
        live.ifPresent(Live::close);
        live = Optional.of(new Live(cluster, ClusterWatch.over(cluster)));
    }

    /** The cluster that is there now, if any, starting or ready; never blocks. */
    public Optional<Live> live() {
        return live;
    }

    /**
     * Brings up another cluster in the background if the one in use cannot be cleaned as it is now, so that the next attempt
     * at the same exercise need not wait for it. Takes a second cluster's memory: for a person who tries again and again.
     */
    public synchronized void spareIfNotReusable() {
        last.filter(Clusters::isNotReusable).ifPresent(this::spareFor);
    }

    /**
     * Starts that lab's servers in the background, unless the cluster in use can be cleaned for it or memory is short. They end
     * when an attempt on another shape begins.
     *
     * @param onNewServers whether its attempt will begin with {@link #beginFresh}
     */
    public synchronized void startAhead(Lab next, boolean onNewServers) {
        ClusterSpec shape = next.cluster();
        boolean reusesCluster = !onNewServers
                && last.filter(attempt -> attempt.cluster().spec().equals(shape) && !isNotReusable(attempt))
                        .isPresent();
        if (!ended && !reusesCluster && refusal(next).isEmpty()) {
            ahead = Optional.of(shape);
            spare.want(shape, cluster -> warm(next, cluster));
        }
    }

    /** Ends those servers if they are still starting, so that they take no processor time from a check. */
    public synchronized void cancelStartAhead() {
        if (ahead.filter(spare::has).isPresent() && !spare.isReady()) {
            spare.close();
        }
    }

    public synchronized void dropSpare() {
        spare.close();
    }

    /**
     * For a grader, which does not pause between attempts. While this is on, a spare is brought up as soon as an attempt has
     * begun that is likely to spoil its servers: every attempt on that shape does, or the one before did. The spare is kept until
     * it is needed, and servers that can be recovered become the next one.
     */
    public synchronized void lookAhead(boolean on) {
        looksAhead = on;
    }

    private static boolean isNotReusable(Attempt attempt) {
        return Reset.blocker(attempt.bench()).isPresent();
    }

    private void spareFor(Attempt attempt) {
        spare.want(attempt.cluster().spec(), cluster -> warm(attempt.lab(), cluster));
    }

    private static void warm(Lab lab, Cluster cluster) throws Exception {
        // It may not depend on the values, which are not drawn yet.
        try (Bench bench = new Bench(cluster, lab.given(0), Clock.systemUTC())) {
            lab.warm(bench);
        }
    }

    /** Whether such a cluster stands ready; never blocks. */
    public boolean hasSpare() {
        return spare.isReady();
    }

    /** Closes, and starts no more. */
    public void end() {
        ended = true;
        close();
    }

    /** Ends the cluster in use, and the spare one; the next attempt gets a new one. */
    @Override
    public synchronized void close() {
        drop();
        spare.close();
        ending.ifPresent(Clusters::await);
        ending = Optional.empty();
    }

    private static void await(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ends the cluster in use. */
    private void drop() {
        forget();
        live.ifPresent(Live::close);
        live = Optional.empty();
    }

    /** Gives the cluster in use to the spare. */
    private void recoverMeanwhile(BrokerRecovery how) {
        Lab lab = last.orElseThrow().lab();
        Live used = live.orElseThrow();
        last = Optional.empty();
        live = Optional.empty();
        recovery = Optional.empty();
        used.watch().close();
        spare.recover(used.cluster(), how, cluster -> warm(lab, cluster));
    }

    /** Ends it for whoever has another one already, and need not wait until servers and clients have ended. */
    private void dropMeanwhile() {
        Optional<Thread> earlier = ending;
        Optional<Attempt> attempt = last;
        Optional<Live> cluster = live;
        last = Optional.empty();
        live = Optional.empty();
        Thread thread = DaemonThreads.start("quorumbook-ending", () -> {
            attempt.ifPresent(Attempt::close);
            cluster.ifPresent(Live::close);
            earlier.ifPresent(Clusters::await);
        });
        ending = Optional.of(thread);
    }
}
