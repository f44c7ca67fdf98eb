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

/** What one start of the program owns: its run, and the clusters that it makes when the first is needed. */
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

    // Not this: whoever closes the program need not wait until old servers have ended.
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

    /** Begins; whatever ends the JVM short of SIGKILL closes it too. */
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
     * A sandbox for one submission of a stranger's.
     *
     * @throws ClusterException if there can be none here
     */
    public synchronized Sandbox sandbox() {
        if (provider.isEmpty()) {
            provider = Optional.of(SandboxProvider.need());
        }
        return new Sandbox(provider.get(), run);
    }

    /** What compiles strangers' submissions, one after the other. */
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
     * Chooses a runtime, once; may take a second.
     *
     * @throws quorumbook.labs.cluster.ClusterException if none can run here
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
        notices = message -> screen.happened(Page.of(Span.warning(message)));
    }

    /** Pulls the missing images of these labs now, so that the download counts against no time limit. */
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

    /** Whether servers can be had now, and sandboxes if some were wanted before; may take some seconds. */
    public boolean isServed() {
        return chosen().backend().availability() instanceof Availability.Available
                && wantedProvider().flatMap(SandboxProvider::missing).isEmpty();
    }

    private synchronized Optional<SandboxProvider> wantedProvider() {
        return provider;
    }

    /** The clusters of this run. {@link #sweep} first: what a run that died has left may stand at their ports. */
    public Clusters clusters() {
        return mainStation.clusters();
    }

    /** The station of the prompt, or of a command that runs one attempt at a time. */
    public Station mainStation() {
        return mainStation;
    }

    /** What one more of several that work side by side has to itself; it ends when it is closed, or with this. */
    public synchronized Station station() {
        return station(chosen().backend());
    }

    /** The same, with clusters on ports 2181 and 9092 if those are free. */
    public synchronized Station stationOnStandardPorts() {
        if (onStandardPorts.isEmpty()) {
            onStandardPorts = Optional.of(chosen().backend().onStandardPorts());
        }
        return station(onStandardPorts.get());
    }

    /** Starts a Kafka node that belongs to no lab, always as a process. It ends when it is closed, or with this. */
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
     * Removes what runs that died have left, whatever their servers ran as. Done once: a later call waits for the first.
     *
     * @return sentences for what was removed, and for what could not be; none if there was nothing, or for a later call
     */
    public List<String> sweep() {
        synchronized (sweeping) {
            if (swept) {
                return List.of();
            }
            // Whoever dies from now on is left to the next start, which finds their servers by their folder.
            List<String> dead = run.dead();
            List<String> told = new ArrayList<>();
            boolean whole = true;
            for (Backend backend : Backends.all()) {
                whole &= goesWell(() -> told.addAll(backend.sweep(run)), told);
            }
            if (whole) { // else the next start needs the folders to find the rest
                goesWell(() -> dead.forEach(each -> remove(run.folder(each))), told);
            }
            // A learner who goes elsewhere interrupts the lab that has begun it: a later call does the rest.
            swept = !Thread.currentThread().isInterrupted();
            return told;
        }
    }

    /** What cannot be removed is told, and keeps nobody from starting. */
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

    /** As {@link #sweep()}; reports it, and any later change of the runtime, on the screen's standard error. */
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
        // Nobody begins another once closed is set.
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
