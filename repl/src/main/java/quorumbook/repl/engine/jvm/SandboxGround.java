package quorumbook.repl.engine.jvm;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import quorumbook.agent.PortableCalls;
import quorumbook.labs.Lab;
import quorumbook.labs.cell.Shelf;
import quorumbook.labs.cluster.Run;
import quorumbook.labs.sandbox.ResourceLimit;
import quorumbook.labs.sandbox.SandboxProvider;
import quorumbook.labs.sandbox.SandboxSpec;
import quorumbook.labs.sandbox.SandboxedJvm;

/** Starts JVMs in sandboxes, with the agent and nothing else of ours, and remembers what they were ended for. */
public final class SandboxGround implements Ground, AutoCloseable {
    private static final long MOST_TRAFFIC = (long) Lab.TRAFFIC_MEGABYTES << 20;
    private static final long TRACELESS_TRAFFIC = MOST_TRAFFIC / 8;

    private final SandboxProvider provider;
    private final Run run;
    private final Set<ResourceLimit> noted = new ConcurrentSkipListSet<>();
    private final AtomicLong traffic = new AtomicLong();
    private final AtomicLong lastPid = new AtomicLong(1_000);
    private volatile long mostTraffic = MOST_TRAFFIC;
    private volatile Optional<Shelf> shelf = Optional.empty();
    private volatile Optional<String> trouble = Optional.empty();

    public SandboxGround(SandboxProvider provider, Run run) {
        this.provider = provider;
        this.run = run;
    }

    @Override
    public SandboxedJvm start(Launch launch) throws IOException {
        List<Path> jars = new ArrayList<>(launch.classPath());
        jars.removeIf(Launch.agentPath()::equals);
        jars.add(AgentJar.of(run.folder()));
        List<String> options = new ArrayList<>(launch.switches());
        options.add("-D" + PortableCalls.PID + "=" + lastPid.incrementAndGet());
        SandboxSpec spec = new SandboxSpec(jars, options, launch.mainClass(), launch.heapMegabytes()).with(shelf);
        return provider.open(spec, run);
    }

    /** Has a folder of that name in each sandbox that is opened from now on, the same in all. */
    public Shelf share(Path folder) {
        close();
        Shelf shared = provider.shelf(folder, run);
        shelf = Optional.of(shared);
        return shared;
    }

    /** Takes away what the sandboxes have shared; to be called after their end. */
    @Override
    public void close() {
        shelf.ifPresent(Shelf::close);
        shelf = Optional.empty();
    }

    @Override
    public Bounds bounds() {
        return Bounds.STRANGERS;
    }

    @Override
    public boolean lets(long more) {
        return traffic.addAndGet(more) <= mostTraffic;
    }

    /** Replaces the default limit with an exercise's own. */
    public void limitTraffic(int megabytes) {
        mostTraffic = (long) megabytes << 20;
    }

    /** Whether servers had so much to do with this that their memory and their disk are not as good as new. */
    public boolean hasFilledServers() {
        return traffic.get() > TRACELESS_TRAFFIC;
    }

    @Override
    public void noted(ResourceLimit limit) {
        noted.add(limit);
    }

    @Override
    public void failed(String words) {
        trouble = trouble.or(() -> Optional.of(words));
    }

    /** Why a JVM did not start here, if one did not. */
    public Optional<String> trouble() {
        return trouble;
    }

    /** What has been reached so far. */
    public Set<ResourceLimit> limits() {
        return Set.copyOf(noted);
    }
}
