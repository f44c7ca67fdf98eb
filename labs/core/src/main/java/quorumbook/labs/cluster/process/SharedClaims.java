package quorumbook.labs.cluster.process;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.cluster.PortClaim;

/** Reference-counted port claims, so that several clusters of this JVM that were given the same port can share one claim. */
final class SharedClaims {
    private static final Map<Integer, Held> HELD = new HashMap<>();

    private SharedClaims() {}

    private record Held(PortClaim claim, int holders) {}

    /** Claims the port or joins an existing claim of this JVM. Returns false if the port cannot be claimed. */
    static synchronized boolean acquire(int port) {
        Held held = HELD.get(port);
        if (held != null) {
            HELD.put(port, new Held(held.claim(), held.holders() + 1));
            return true;
        }
        Optional<PortClaim> claim = PortClaim.on(port);
        claim.ifPresent(first -> HELD.put(port, new Held(first, 1)));
        return claim.isPresent();
    }

    static synchronized void release(int port) {
        HELD.computeIfPresent(port, (number, held) -> {
            if (held.holders() > 1) {
                return new Held(held.claim(), held.holders() - 1);
            }
            held.claim().close();
            return null;
        });
    }
}
