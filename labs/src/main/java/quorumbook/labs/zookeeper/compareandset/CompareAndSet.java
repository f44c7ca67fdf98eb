package quorumbook.labs.zookeeper.compareandset;

import java.util.List;
import quorumbook.labs.Check;
import quorumbook.labs.kit.Exercise;

/** Versions as compare-and-set. Several JVMs call the learner's {@code increment} at once; then one does so under faults. */
public final class CompareAndSet extends Exercise {

    public CompareAndSet() {
        super(named("zookeeper/compare-and-set")
                .given(draw ->
                        draw.word("root", "/counters-").number("visits", 20, 90).number("start", 1000, 8999))
                .znode("$root/visits", "$visits")
                .trial(IncrementScenario.RACERS + 1, trial -> new IncrementScenario(trial).run()));
    }

    @Override
    public List<Check> checks() {
        String callable = "increment-is-there";
        String returns = "increment-comes-back";
        String builds = "every-write-builds-on-the-last";
        String counted = "what-came-back-is-counted";
        return List.of(
                check(
                        callable,
                        "increment(String) is defined and can be called",
                        e -> IncrementChecks.of(e).isCallable()),
                check(
                                returns,
                                "every increment returns, whatever the others do",
                                e -> IncrementChecks.of(e).returns())
                        .after(callable),
                check(
                                builds,
                                "no write overwrites another that it has not seen",
                                e -> IncrementChecks.of(e).noUpdateIsLost())
                        .after(returns),
                check(
                                counted,
                                "every increment that returned is in the counter, once",
                                e -> IncrementChecks.of(e).allAreCounted())
                        .after(builds),
                check(
                                "no-lost-reply-is-counted-twice",
                                "a write whose reply was lost is not made again",
                                e -> IncrementChecks.of(e).lostReply())
                        .after(counted),
                check(
                                "no-lost-request-is-taken-for-done",
                                "a request that never arrived is not treated as done",
                                e -> IncrementChecks.of(e).lostRequest())
                        .after(counted));
    }
}
