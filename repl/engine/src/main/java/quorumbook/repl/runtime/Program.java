package quorumbook.repl.runtime;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.Lab;
import quorumbook.labs.cluster.Availability;
import quorumbook.labs.cluster.Backend;
import quorumbook.labs.cluster.Backends;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.Folders;
import quorumbook.labs.cluster.HandInstalled;
import quorumbook.labs.cluster.Run;
import quorumbook.labs.cluster.RuntimeChoice;
import quorumbook.labs.cluster.Software;
import quorumbook.labs.cluster.StandaloneBroker;
import quorumbook.labs.io.Unexpected;
import quorumbook.labs.machine.NativeCodecs;
import quorumbook.labs.machine.OwnNameLookup;
import quorumbook.labs.sandbox.SandboxProvider;
import quorumbook.labs.text.Texts;
import quorumbook.repl.engine.compiler.CompilerPool;
import quorumbook.repl.file.Places;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;

/**
 * The resources of one running Quorumbook process: its {@link Run} with its folder, its backend, and its clusters, which start on first
 * use.
 */
public final class Program implements AutoCloseable {
    private static final String CLOSING = "The workbook is closing.";

    private final Places places;
    private final RuntimeChoice choice;
    private final Run run;
    private final Station mainStation;
    private Optional<SandboxProvider> provider = Optional.empty();
    private Optional<CompilerPool> compilers = Optional.empty();
    private Optional<Backends.Chosen> chosen = Optional.empty();
    private Optional<Backend> onStandardPorts = Optional.empty();

    // A separate lock, so that close() need not wait while the leftover servers of earlier runs are being stopped.
    private final Object sweeping = new Object();
    private boolean swept;
    // Guarded by this.
    private final List<Station> stations = new ArrayList<>();
    private final List<StandaloneBroker> brokers = new ArrayList<>();
    private volatile boolean closed;
    private volatile Consumer<String> notices = message -> {};

    private Program(Places places, RuntimeChoice choice, Run run) {
        this.places = places;
        this.choice = choice;
        this.run = run;
        this.mainStation = new Station(() -> chosen().backend(), run);
    }

    /** Starts a run. A shutdown hook closes it however the JVM exits, except on SIGKILL. */
    public static Program begin(Places places, RuntimeChoice choice) {
        Program program = new Program(places, choice, Run.begin(places.state()));
        NativeCodecs.unpackInto(program.run.folder());
        OwnNameLookup.prepareIn(program.run.folder());
        ZooKeeperPreload.begin();
        Runtime.getRuntime().addShutdownHook(new Thread(program::close, "quorumbook-closing"));
        return program;
    }

    public Places places() {
        return places;
    }

    public Run run() {
        return run;
    }

    /**
     * Creates a sandbox for one untrusted submission.
     *
     * @throws ClusterException if this machine cannot provide sandboxes
     */
    public synchronized Sandbox sandbox() {
        if (provider.isEmpty()) {
            provider = Optional.of(SandboxProvider.requireAvailable());
        }
        return new Sandbox(provider.get(), run);
    }

    /** The compilers for untrusted submissions, which are reused from one submission to the next. */
    public synchronized CompilerPool compilers() {
        if (closed) {
            throw new ClusterException("The workbook is closing.");
        }
        if (compilers.isEmpty()) {
            compilers = Optional.of(new CompilerPool());
        }
        return compilers.get();
    }

    /**
     * Chooses a runtime on the first call, which may take a second.
     *
     * @throws quorumbook.labs.cluster.ClusterException if no runtime works on this machine
     */
    public synchronized Backends.Chosen chosen() {
        if (chosen.isEmpty()) {
            chosen = Optional.of(
                    Backends.chooseWithFallback(choice, Backends.all(), message -> notices.accept(message)));
        }
        return chosen.get();
    }

    /** Reports a change of the runtime above the line that is being typed. */
    public void reportTo(Screen screen) {
        notices = message -> screen.showEvent(Page.of(Span.warning(message)));
    }

    /** Pulls the missing images of these exercises now, so that the download does not count against any time limit. */
    public void pullImages(Stream<Lab> labs, Screen screen) {
        Set<Software> software = labs.map(Lab::cluster)
                .filter(spec -> !(spec instanceof HandInstalled))
                .flatMap(spec -> spec.software().stream())
                .collect(Collectors.toSet());
        try {
            chosen().backend().pull(software, screen::busy);
        } finally {
            screen.idle();
        }
    }

    /** Whether servers can be started now, and also sandboxes if any was requested earlier. May take some seconds. */
    public boolean isServed() {
        return chosen().backend().availability() instanceof Availability.Available
                && wantedProvider().flatMap(SandboxProvider::unavailableReason).isEmpty();
    }

    private synchronized Optional<SandboxProvider> wantedProvider() {
        return provider;
    }

    /** The clusters of this run. Call {@link #sweep} first, because the leftovers of a killed run may occupy their ports. */
    public Clusters clusters() {
        return mainStation.clusters();
    }

    /** The cluster and JVMs for the prompt, or for a command that runs one attempt at a time. */
    public Station mainStation() {
        return mainStation;
    }

    /** Creates a separate set of clusters and JVMs for one of several parallel jobs. Closing this object closes that set too. */
    public synchronized Station station() {
        return station(chosen().backend());
    }

    /** Like {@link #station()}, with clusters on ports 2181 and 9092 if those are free. */
    public synchronized Station stationOnStandardPorts() {
        if (onStandardPorts.isEmpty()) {
            onStandardPorts = Optional.of(chosen().backend().onStandardPorts());
        }
        return station(onStandardPorts.get());
    }

    /** Starts a Kafka node that belongs to no exercise, always as a process. It stops when it or this object is closed. */
    public synchronized StandaloneBroker broker(Map<String, String> settings) {
        if (closed) {
            throw new ClusterException(CLOSING);
        }
        StandaloneBroker broker =
                Backends.choose(RuntimeChoice.PROCESSES).backend().launchBroker(run, settings);
        brokers.add(broker);
        return broker;
    }

    private Station station(Backend backend) {
        if (closed) {
            throw new ClusterException(CLOSING);
        }
        Station station = new Station(() -> backend, run);
        stations.add(station);
        return station;
    }

    /**
     * Removes the leftovers of killed runs, with every backend. This is done once, and a concurrent call waits for the first.
     *
     * @return a sentence for each thing that was removed or could not be removed; empty if there was nothing, and for a later call
     */
    public List<String> sweep() {
        synchronized (sweeping) {
            if (swept) {
                return List.of();
            }
            // List the dead runs first. A run that dies after this keeps its folder, by which the next start finds its
            // servers.
            List<String> dead = run.dead();
            List<String> told = new ArrayList<>();
            boolean whole = true;
            for (Backend backend : Backends.all()) {
                whole &= goesWell(() -> told.addAll(backend.sweep(run)), told);
            }
            if (whole) { // otherwise the next start needs the folders to find the remaining leftovers
                goesWell(() -> dead.forEach(each -> remove(run.folder(each))), told);
            }
            // This thread is interrupted if the learner leaves the exercise that began the cleanup. A later call then
            // completes it.
            swept = !Thread.currentThread().isInterrupted();
            return told;
        }
    }

    /** Runs one removal, and returns whether it succeeded. A failure is added to the messages, and does not prevent the start. */
    private static boolean goesWell(Runnable removing, List<String> told) {
        try {
            removing.run();
            return true;
        } catch (RuntimeException e) {
            if (!Thread.currentThread().isInterrupted()) {
                Unexpected.log("What an earlier run left behind was not removed.", e);
                told.add(
                        Texts.of("Could not clean up everything that an earlier run left behind: {0}", e.getMessage()));
            }
            return false;
        }
    }

    /** Like {@link #sweep()}, but prints its messages, and any later change of the runtime, on the screen's standard error. */
    public void sweep(Screen screen) {
        notices = sentence -> screen.stream(Screen.Stream.ERR, Texts.of("{0}\n", sentence));
        sweep().forEach(notices);
    }

    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }

        compilers.ifPresent(CompilerPool::close);
        // These lists need no lock here, because nothing is added to them once closed is set.
        stations.forEach(Station::close);
        brokers.forEach(StandaloneBroker::close);
        mainStation.close();
        NativeCodecs.stopUsing(run.folder());
        run.close();
        remove(run.folder());
    }

    private static void remove(Path folder) {
        try {
            Folders.delete(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(Texts.of("Cannot remove {0}", folder), e);
        }
    }
}
