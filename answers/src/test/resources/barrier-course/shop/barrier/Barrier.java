package shop.barrier;

import java.util.List;
import quorumbook.labs.Check;
import quorumbook.labs.kit.*;

/** Uses expectBlocked and awaitWatch in a script, and then a search. */
public final class Barrier extends Exercise {
    private static final String CLOSED = "the door is closed";
    private static final String OPENS = "the door opens";

    public Barrier() {
        super(named("shop/barrier").given(draw -> draw.word("door", "/door-")).trial(2, Barrier::trial));
    }

    private static void trial(Trial trial) throws Exception {
        trial.phase(CLOSED);
        String door = trial.freshZnode("door");
        Worker customer = trial.worker("customer").start(Call.of("awaitOpen", door));
        customer.expectBlocked();
        customer.awaitWatch(door);
        trial.search(Search.when(OPENS, Barrier::opens));
    }

    private static void opens(Case run) throws Exception {
        String door = run.freshZnode("door");
        Worker customer = run.worker("customer");
        Trial.Action open = () -> Znodes.delete(run.bench(), door);
        run.disturb(customer, Disturbance.change("the door is deleted", open));
        customer.start(Call.of("awaitOpen", door));
        customer.awaitThat("the wait", true, () -> run.wasDisturbed() || customer.watches().contains(door));
        open.run();
        customer.awaitReturn();
    }

    @Override
    public List<Check> checks() {
        return List.of(
                check("waits", "it waits with a watch", Checks.callable("awaitOpen", Checks.completes(CLOSED))),
                check("wakes-up", "it returns when the door opens", Checks.completes(OPENS)));
    }
}
