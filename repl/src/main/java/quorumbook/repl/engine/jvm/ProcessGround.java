package quorumbook.repl.engine.jvm;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import quorumbook.labs.sandbox.ResourceLimit;
import quorumbook.labs.sandbox.SandboxedJvm;
import quorumbook.labs.text.Texts;

/** Starts JVMs as processes, whose code is trusted as the user is, and remembers if one did not start. */
public final class ProcessGround implements Ground {
    private final Set<ResourceLimit> noted = ConcurrentHashMap.newKeySet();
    private volatile Optional<String> trouble = Optional.empty();

    @Override
    public SandboxedJvm start(Launch launch) throws IOException {
        try {
            return ProcessJvm.start(launch.command());
        } catch (IOException e) {
            failed(Texts.of("did not start: {0}", e.getMessage()));
            throw e;
        }
    }

    @Override
    public Bounds bounds() {
        return Bounds.NONE;
    }

    @Override
    public boolean lets(long traffic) {
        return true;
    }

    @Override
    public void noted(ResourceLimit limit) {
        noted.add(limit);
    }

    /** The limits that a sandbox would have enforced since the last call. */
    public Set<ResourceLimit> takeLimits() {
        Set<ResourceLimit> taken = Set.copyOf(noted);
        noted.removeAll(taken);
        return taken;
    }

    @Override
    public void failed(String words) {
        trouble = trouble.or(() -> Optional.of(words));
    }

    /** Why a JVM did not start here, if one did not. */
    public Optional<String> trouble() {
        return trouble;
    }
}
