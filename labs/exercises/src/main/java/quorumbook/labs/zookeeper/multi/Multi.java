package quorumbook.labs.zookeeper.multi;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Recovery;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.ZooKeeperFaults;

/** Teaches {@code multi}: the learner transfers money in one transaction, while another client changes the znodes that were read. */
public final class Multi extends Exercise {
    private static final String FROM = "checking";
    private static final String TO = "savings";
    private static final int AMOUNT = 20;
    private static final int CONFLICTS = 25;

    static final Claim WORKS = Claim.of(
                    "transfer-works", "without other clients, a transfer moves the money, or is refused")
            .calling("boolean transfer(String bank, String from, String to, int amount)");
    private static final Claim ONE_TRANSACTION = Claim.of(
                    "transfer-is-one-transaction", "both balances and the journal change in one transaction")
            .after(WORKS);
    private static final Claim NO_LOST_UPDATE = Claim.of(
                    "no-update-is-lost", "a transfer succeeds beside another client's payment")
            .after(ONE_TRANSACTION);
    private static final Claim NO_OVERDRAFT = Claim.of(
                    "no-account-is-overdrawn", "a transfer is refused if the money has gone meanwhile")
            .after(ONE_TRANSACTION);
    private static final Claim STAYS_CLOSED = Claim.of(
                    "closed-bank-stays-unchanged", "a transfer is refused if the bank closes meanwhile")
            .after(ONE_TRANSACTION);

    public Multi() {
        super(withHeadlines(named("zookeeper/multi"))
                .revision(2)
                .given(draw -> draw.word("bank", "/bank-"))
                .znode("$bank/status", "open")
                .znode("$bank/checking", "100")
                .znode("$bank/savings", "50")
                .znode("$bank/journal", "")
                .program(2, WORKS, ONE_TRANSACTION, NO_LOST_UPDATE, NO_OVERDRAFT, STAYS_CLOSED)
                .independentSearches(
                        WORKS.holdsWhen("nothing else happens", Multi::undisturbedTransfers),
                        WORKS.holdsWhen("the money is lacking or the bank is closed", Multi::refusedTransfers),
                        ONE_TRANSACTION.holdsWhen("a transfer succeeds", Multi::atomicTransfer),
                        NO_LOST_UPDATE
                                .holdsWhen("another client writes meanwhile", Multi::payments)
                                .budget(21),
                        NO_LOST_UPDATE.holdsWhen("two clients transfer at once", Multi::race),
                        NO_OVERDRAFT
                                .holdsWhen("another client empties the source meanwhile", Multi::sourceEmptiedMeanwhile)
                                .budget(12),
                        STAYS_CLOSED
                                .holdsWhen("another client closes the bank meanwhile", Multi::bankClosedMeanwhile)
                                .budget(12),
                        WORKS.holdsForOrdinaryData("the data is varied", Bank::ordinaryAccounts))
                .extended(ZooKeeperFaults.searches(Multi::survivesFaults)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(5, ONE_TRANSACTION, NO_LOST_UPDATE)
                .shares(4, WORKS)
                .shares(3, NO_OVERDRAFT, STAYS_CLOSED)
                .onlyWith(NO_LOST_UPDATE, ONE_TRANSACTION)
                .onlyWith(NO_OVERDRAFT, ONE_TRANSACTION)
                .onlyWith(STAYS_CLOSED, ONE_TRANSACTION));
    }

    private static Builder withHeadlines(Builder exercise) {
        return exercise.onFailure(
                        "{0} holds a balance as decimal text",
                        "After transfer, an account did not hold a balance as decimal text.")
                .onFailure(
                        "transfer returns {0}, with the balances {1} and a journal of {2}",
                        "transfer returned the wrong result, or left wrong balances or journal entries.")
                .onFailure("status stays {0}", "transfer changed the bank's status.")
                .onFailure(
                        "the journal keeps one child for each transfer", "transfer created an ephemeral journal entry.")
                .onFailure(
                        "both accounts and the journal entry have the same mZxid",
                        "transfer did not make all its changes in one transaction.");
    }

    /** Makes the same transfer twice, moves the target's entire balance back, and then transfers 1 more. */
    private static void undisturbedTransfers(Case run) throws Exception {
        Bank bank = new Bank(run, "rent", "travel");
        Worker teller = run.worker("teller");
        bank.expectTransfer(teller, "rent", "travel", AMOUNT, true);
        bank.expectTransfer(teller, "rent", "travel", AMOUNT, true);
        bank.expectTransfer(teller, "travel", "rent", bank.balance("travel"), true);
        bank.expectTransfer(teller, "rent", "travel", 1, true);
    }

    private static void refusedTransfers(Case run) throws Exception {
        Bank bank = new Bank(run, FROM, TO);
        Worker teller = run.worker("teller");
        bank.expectTransfer(teller, FROM, TO, bank.balance(FROM) + 1, false);
        run.step("another client closes the bank", () -> bank.setStatus("closed"));
        bank.expectTransfer(teller, FROM, TO, AMOUNT, false);
        run.step("another client opens the bank again", () -> bank.setStatus("open"));
        bank.expectTransfer(teller, FROM, TO, AMOUNT, true);
    }

    private static void atomicTransfer(Case run) throws Exception {
        new Bank(run, FROM, TO).expectTransfer(run.worker("teller"), FROM, TO, AMOUNT, true);
        run.expect(Bank::judgeAtomicity);
    }

    private static void payments(Case run) throws Exception {
        Bank bank = new Bank(run, FROM, TO);
        Worker teller = run.worker("teller");
        run.disturb(
                teller,
                payment(bank, FROM),
                payment(bank, TO),
                beforeWrite(payment(bank, FROM)).repeated(CONFLICTS),
                beforeWrite(Disturbance.change("another client closes the bank and opens it again", () -> {
                    bank.setStatus("closed");
                    bank.setStatus("open");
                })));
        String result = teller.call(bank.transfer(FROM, TO, AMOUNT));
        run.stopDisturbing();
        bank.addExpectedTransfer(FROM, TO, AMOUNT);
        bank.expectState(true, result);
    }

    private static Disturbance payment(Bank bank, String account) {
        return Disturbance.change("another client pays 7 into {0}", () -> bank.pay(account, 7), account);
    }

    private static Disturbance beforeWrite(Disturbance change) {
        return change.on(RequestKind.WRITE).beforeRequest();
    }

    /** Exposes a program whose two workers choose the same name for their journal entries. */
    private static void race(Case run) throws Exception {
        Bank bank = new Bank(run, FROM, TO);
        Worker one = run.worker("teller 1");
        Worker two = run.worker("teller 2");
        Call transfer = bank.transfer(FROM, TO, AMOUNT);
        run.interleave(one, transfer, two, transfer);
        bank.addExpectedTransfer(FROM, TO, AMOUNT);
        bank.addExpectedTransfer(FROM, TO, AMOUNT);
        for (String result : List.of(one.awaitReturn(), two.awaitReturn())) {
            bank.expectState(true, result);
        }
    }

    /** Transfers under faults. A call that throws must be applied once or not at all. The state after a second transfer verifies this. */
    private static void survivesFaults(Case run, ZooKeeperFaults faults) throws Exception {
        Bank bank = new Bank(run, FROM, TO);
        Worker teller = run.worker("teller 1");
        faults.expose(teller);
        Optional<String> result = Recovery.call(run, teller, bank.transfer(FROM, TO, AMOUNT));
        faults.end();
        if (result.isPresent() || bank.hasJournalEntry()) {
            bank.addExpectedTransfer(FROM, TO, AMOUNT);
        }
        if (result.isPresent()) {
            bank.expectState(true, result.get());
        }
        bank.expectTransfer(run.worker("teller 2"), FROM, TO, AMOUNT, true);
    }

    private static void sourceEmptiedMeanwhile(Case run) throws Exception {
        Bank bank = new Bank(run, FROM, TO);
        refusedMeanwhile(
                run,
                bank,
                "another client leaves too little in checking",
                () -> bank.pay(FROM, AMOUNT - 1 - bank.balance(FROM)));
    }

    private static void bankClosedMeanwhile(Case run) throws Exception {
        Bank bank = new Bank(run, FROM, TO);
        refusedMeanwhile(run, bank, "another client closes the bank", () -> bank.setStatus("closed"));
    }

    /**
     * Makes a change during a transfer, after which the transfer must be refused. A payment by another client forces a retry, so that the
     * change is also injected into that retry. If the change comes after the program's transaction, the transfer must succeed.
     */
    private static void refusedMeanwhile(Case run, Bank bank, String description, Trial.Action change)
            throws Exception {
        Worker teller = run.worker("teller");
        AtomicBoolean succeeds = new AtomicBoolean(true);
        Disturbance refusal = Disturbance.change(description, () -> {
            succeeds.set(bank.hasJournalEntry());
            change.run();
        });
        run.disturb(
                teller,
                refusal.on(RequestKind.READ),
                beforeWrite(payment(bank, TO)).where(write -> !run.hasFailed(NO_LOST_UPDATE)));
        String result = teller.call(bank.transfer(FROM, TO, AMOUNT));
        run.stopDisturbing();
        if (succeeds.get()) {
            bank.addExpectedTransfer(FROM, TO, AMOUNT);
        }
        bank.expectState(succeeds.get(), result);
    }
}
