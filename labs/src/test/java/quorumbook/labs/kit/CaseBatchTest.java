package quorumbook.labs.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.history.Event;
import quorumbook.labs.search.Plan;
import quorumbook.labs.search.Trace;

class CaseBatchTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final List<Plan> THREE = Collections.nCopies(3, Plan.undisturbed(0));

    private static CaseResult result(boolean passes) {
        return new CaseResult(
                new Trace(THREE.get(0), List.of()),
                true,
                0,
                passes ? Optional.empty() : Optional.of(List.of()),
                Optional.empty(),
                Optional.empty(),
                new TrialOutput(Clock.systemUTC()),
                failure -> new Event.WritesSeen(Instant.EPOCH, List.of(), List.of()));
    }

    private static boolean await(BooleanSupplier condition) {
        try {
            return Eventually.holds(TIMEOUT, condition::getAsBoolean);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void noCaseStartsAfterOneHasFailed() throws Exception {
        List<Integer> started = new CopyOnWriteArrayList<>();

        try (CaseBatch batch = CaseBatch.start(THREE, 1, (index, cancelled) -> {
            started.add(index);
            return result(index != 1);
        })) {
            assertThat(batch.result(1).passed()).isFalse();
        }

        assertThat(started).containsExactly(0, 1);
    }

    @Test
    void aFailureCancelsTheLaterCasesButNotTheEarlierOnes() throws Exception {
        CountDownLatch started = new CountDownLatch(THREE.size());
        AtomicBoolean lastWasCancelled = new AtomicBoolean();

        try (CaseBatch batch = CaseBatch.start(THREE, THREE.size(), (index, cancelled) -> {
            started.countDown();
            await(() -> started.getCount() == 0);
            if (index == 2) {
                lastWasCancelled.set(await(cancelled));
            }
            return result(index == 0 && await(lastWasCancelled::get) && !cancelled.getAsBoolean());
        })) {
            assertThat(batch.result(0).passed()).isTrue();
        }

        assertThat(lastWasCancelled).isTrue();
    }
}
