package quorumbook.labs.zookeeper.multi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static quorumbook.labs.kit.Verdicts.pass;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Znode;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Subtree;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.Znodes;

/** A transfer between two accounts as one transaction, while another client changes what the transfer has read. */
public final class Multi extends Exercise {
    private static final String PLAIN = "nothing else happens";
    private static final String REFUSED = "the money is lacking or the bank is closed";
    private static final String SOURCE = "another client pays into the source meanwhile";
    private static final String TARGET = "another client pays into the target meanwhile";
    private static final String EMPTIED = "another client empties the source meanwhile";
    private static final String CLOSED = "another client closes the bank meanwhile";

    public Multi() {
        super(named("zookeeper/multi")
                .given(draw -> draw.word("bank", "/bank-"))
                .znode("$bank/status", "open")
                .znode("$bank/checking", "100")
                .znode("$bank/savings", "50")
                .znode("$bank/journal", "")
                .trial(1, trial -> new Scenario(trial, trial.freshZnode("bank"), trial.worker("teller")).run()));
    }

    /** Keeps the state that the bank must have, and compares the tree with it after each transfer. */
    private static final class Scenario {
        private final Trial trial;
        private final String bank;
        private final Worker teller;
        private final Map<String, Integer> balances = new TreeMap<>();
        private int entries;

        Scenario(Trial trial, String bank, Worker teller) {
            this.trial = trial;
            this.bank = bank;
            this.teller = teller;
        }

        void run() throws Exception {
            Znodes.recreate(trial.bench(), bank + "/journal", "");
            Znodes.recreate(trial.bench(), bank + "/status", "open");
            for (String account : List.of("checking", "savings")) {
                balances.put(account, 200 + trial.random().nextInt(700));
                Znodes.recreate(trial.bench(), bank + "/" + account, String.valueOf(balances.get(account)));
            }
            trial.phase(PLAIN);
            teller.start(transfer(30));
            expect(30);
            trial.phase(REFUSED);
            teller.start(transfer(1_000));
            expect(0);
            set("status", "closed");
            teller.start(transfer(10));
            expect(0);
            set("status", "open");
            overlap(SOURCE, "checking", () -> add("checking", 7), 20);
            overlap(TARGET, "savings", () -> add("savings", 9), 20);
            overlap(EMPTIED, "checking", () -> add("checking", 5 - balances.getOrDefault("checking", 0)), 0);
            add("checking", 100);
            overlap(CLOSED, "status", () -> set("status", "closed"), 0);
        }

        /** Transfers 20, and makes the change after the teller has read that znode. */
        private void overlap(String phase, String read, Trial.Action change, int moved) throws Exception {
            trial.phase(phase);
            teller.interleave(RequestKind.GET_DATA, bank + "/" + read, () -> teller.start(transfer(20)), change);
            expect(moved);
        }

        private Call transfer(int amount) {
            return Call.of("transfer", bank, "checking", "savings", amount);
        }

        private void expect(int moved) throws Exception {
            String result = teller.awaitReturn();
            balances.merge("checking", -moved, Integer::sum);
            balances.merge("savings", moved, Integer::sum);
            entries += moved > 0 ? 1 : 0;
            Subtree tree = trial.inspect(bank);
            Map<String, String> seen = tree.childData();
            seen.keySet().retainAll(balances.keySet());
            long written = tree.paths().stream()
                    .filter(path -> path.startsWith(bank + "/journal/"))
                    .count();
            String state = "{0}, with the balances {1} and a journal of {2}";
            teller.expectThat(
                    "the result of transfer(…)",
                    Message.of(state, moved > 0, balances, entries),
                    Message.of(state, result, seen, written));
        }

        private void add(String account, int amount) throws Exception {
            set(account, String.valueOf(balances.merge(account, amount, Integer::sum)));
        }

        private void set(String name, String value) throws Exception {
            trial.bench().zooKeeper().setData(bank + "/" + name, value.getBytes(UTF_8), -1);
        }
    }

    @Override
    public List<Check> checks() {
        String atomic = "transfer-is-one-transaction";
        return List.of(
                check(
                        "transfer-works",
                        "a transfer moves the money, or is refused",
                        Checks.callable(
                                "boolean transfer(String bank, String from, String to, int amount)",
                                Checks.completes(PLAIN, REFUSED))),
                check(atomic, "both balances and the journal change in one transaction", Multi::isAtomic)
                        .after("transfer-works"),
                check(
                                "no-update-is-lost",
                                "a transfer succeeds beside another client's payment",
                                Checks.completes(SOURCE, TARGET))
                        .after(atomic),
                check(
                                "no-account-is-overdrawn",
                                "a transfer is refused if the money has gone meanwhile",
                                Checks.completes(EMPTIED))
                        .after(atomic),
                check(
                                "closed-bank-stays-unchanged",
                                "a transfer is refused if the bank closes meanwhile",
                                Checks.completes(CLOSED))
                        .after(atomic));
    }

    private static Verdict isAtomic(Evidence evidence) {
        Evidence phase = evidence.phase(PLAIN);
        Subtree tree = phase.tree();
        List<Znode> written = tree.descendants().stream()
                .filter(znode -> tree.name(znode).matches("checking|savings|journal/.*"))
                .toList();
        List<String> zxids = written.stream()
                .map(znode -> Message.hex(znode.mzxid()))
                .distinct()
                .toList();
        return zxids.size() == 1
                ? pass("all three znodes were written by transaction {0}", zxids)
                : phase.expected("both accounts and the journal entry have the same mZxid")
                        .at(tree.event())
                        .actual(
                                "they were written by {0} transactions, so a crash between them leaves half a transfer",
                                zxids.size());
    }
}
