package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import quorumbook.labs.cluster.Availability;
import quorumbook.labs.cluster.Backends;

/** Which runtimes this machine has. A missing one skips its tests, unless {@code QUORUMBOOK_REQUIRE} lists it. */
final class Runtimes {
    static final String PROCESSES = "processes";
    static final String CONTAINERS = "containers";
    static final List<String> ALL = List.of(PROCESSES, CONTAINERS);

    private Runtimes() {}

    /** Why the runtime cannot be used here; empty if it can. */
    static Optional<String> missing(String runtime) {
        return Backends.named(runtime).orElseThrow().availabilityOffline() instanceof Availability.Unavailable no
                ? Optional.of(no.why() + ". " + no.remedy())
                : Optional.empty();
    }

    /** Stands in for the tests that need the runtime. */
    static DynamicTest cannotRun(String runtime, String why) {
        return dynamicTest("cannot run here", () -> {
            assertThat(System.getenv().getOrDefault("QUORUMBOOK_REQUIRE", "").split(","))
                    .as("%s are required, but: %s", runtime, why)
                    .doesNotContain(runtime);
            // Failsafe does not print the reason of a skipped test.
            System.err.println("SKIPPED, servers as " + runtime + ": " + why);
            Assumptions.abort(why);
        });
    }
}
