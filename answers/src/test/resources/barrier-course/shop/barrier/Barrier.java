package shop.barrier;

import quorumbook.labs.kit.*;

public final class Barrier extends Exercise {
    private static final Claim WAITS = Claim.of("waits", "it waits with a watch").calling("awaitOpen(String door)");
    private static final Claim WAKES_UP = Claim.of("wakes-up", "it returns when the door opens");

    public Barrier() {
        super(named("shop/barrier")
                .given(draw -> draw.word("door", "/door-"))
                .program(2, WAITS, WAKES_UP)
                .searches(
                        WAITS.holdsWhen("the door is closed", Barrier::closed),
                        WAKES_UP.holdsWhen("the door opens", Barrier::opens)));
    }

    private static void closed(Case run) throws Exception {
        Worker customer = run.worker("customer").start(Call.of("awaitOpen", run.freshZnode("door")));
        Polling.expectWatch(run, customer);
        run.settle();
        run.expect(customer.end().isEmpty(), "the call is still waiting", "it has returned");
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
}
