package quorumbook.labs.zookeeper.multi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static quorumbook.labs.kit.Verdicts.pass;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Znode;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.OrdinaryData;
import quorumbook.labs.kit.Subtree;
import quorumbook.labs.kit.Trait;
import quorumbook.labs.kit.Typos;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.Znodes;
import quorumbook.labs.workload.TreeWalk;

/** The bank of one case. It simulates other clients, and tracks the state that the znodes must have after each transfer. */
final class Bank {
    private static final int LONG_JOURNAL = 13;

    private final Case run;
    private final String root;

    // Guarded by this.
    private final Map<String, Long> balances = new TreeMap<>();
    private String status = "open";
    private int expectedJournalEntries;

    Bank(Case run, String... accounts) throws Exception {
        this(run.freshZnode("bank"), run);
        for (String account : accounts) {
            open(account, 200 + run.random().nextInt(700));
        }
    }

    private Bank(String root, Case run) throws Exception {
        this.run = run;
        this.root = root;
        Znodes.create(run.bench(), root + "/journal", "", CreateMode.PERSISTENT);
        Znodes.create(run.bench(), root + "/status", status, CreateMode.PERSISTENT);
    }

    /** Moves money to and from an account of each name and each balance. */
    static void ordinaryAccounts(Case run) throws Exception {
        OrdinaryData data = run.data().without(Trait.MANY_NAMES);
        Bank bank = new Bank(data.freshZnode("bank"), run);
        List<String> accounts = new ArrayList<>(data.names());
        for (String account : accounts) {
            bank.open(account, 500);
        }
        for (long balance : data.numbers()) {
            String account = "savings" + accounts.size();
            accounts.add(account);
            bank.open(account, balance);
        }
        String first = accounts.remove(0);
        for (String znode : List.of("status", "journal", first, accounts.get(0))) {
            data.raiseVersion(bank.root + "/" + znode);
        }
        if (data.has("the journal has an entry from another program")) {
            Znodes.create(run.bench(), bank.root + "/journal/opening", "", CreateMode.PERSISTENT);
            bank.expectedJournalEntries++;
        }
        Worker teller = run.worker("teller");
        for (String account : accounts) {
            bank.expectTransfer(teller, account, first, 1, bank.balance(account) >= 1);
            bank.expectTransfer(teller, first, account, 2, true);
        }
        if (data.has("the journal gets more than ten entries")) {
            while (bank.expectedJournalEntries < LONG_JOURNAL) {
                bank.expectTransfer(teller, first, accounts.get(0), 1, true);
            }
        }
    }

    private void open(String account, long balance) throws KeeperException, InterruptedException {
        balances.put(account, balance);
        Znodes.create(run.bench(), root + "/" + account, String.valueOf(balance), CreateMode.PERSISTENT);
    }

    Call transfer(String from, String to, long amount) {
        return Call.of("transfer", root, from, to, amount);
    }

    synchronized long balance(String account) {
        return balances.getOrDefault(account, 0L);
    }

    /** Simulates another client's payment. Reads the balance from the znode, since the program's transaction may already be applied. */
    synchronized void pay(String account, long amount) throws KeeperException, InterruptedException {
        ZooKeeper client = run.bench().zooKeeper();
        Optional<Znode> accountZnode = TreeWalk.read(client, root + "/" + account)
                .filter(znode -> znode.data().matches("-?\\d{1,9}"));
        run.expect(
                accountZnode.isPresent(),
                "{0} holds a balance as decimal text",
                "it is missing or holds something else",
                account);
        Znode znode = accountZnode.orElseThrow();
        try {
            client.setData(
                    znode.path(),
                    String.valueOf(Integer.parseInt(znode.data()) + amount).getBytes(UTF_8),
                    znode.dataVersion());
            balances.merge(account, amount, Long::sum);
        } catch (KeeperException.BadVersionException programWasFaster) {
            pay(account, amount);
        }
    }

    synchronized void setStatus(String next) throws KeeperException, InterruptedException {
        status = next;
        run.bench().zooKeeper().setData(root + "/status", next.getBytes(UTF_8), -1);
    }

    boolean hasJournalEntry() throws KeeperException, InterruptedException {
        return !run.bench().zooKeeper().getChildren(root + "/journal", false).isEmpty();
    }

    /** Adds a transfer to the expected state. */
    synchronized void addExpectedTransfer(String from, String to, long amount) {
        balances.merge(from, -amount, Long::sum);
        balances.merge(to, amount, Long::sum);
        expectedJournalEntries++;
    }

    /** Calls the learner's transfer without injected faults or changes, and checks its result and the znodes. */
    void expectTransfer(Worker teller, String from, String to, long amount, boolean succeeds) throws Exception {
        run.step(
                "the lab asks for a transfer of {0} from {1} to {2}",
                () -> teller.start(transfer(from, to, amount)), amount, from, to);
        if (succeeds) {
            addExpectedTransfer(from, to, amount);
        }
        expectState(succeeds, teller.awaitReturn());
    }

    synchronized void expectState(boolean succeeds, String result) throws KeeperException, InterruptedException {
        Subtree tree = run.inspect(root);
        Map<String, String> actualBalances = tree.childData();
        String actualStatus = actualBalances.getOrDefault("status", "");
        actualBalances.keySet().retainAll(balances.keySet());
        List<Znode> journal = tree.descendants().stream()
                .filter(znode -> tree.name(znode).matches("journal/[^/]+"))
                .toList();
        boolean ignoresJournal = run.hasFailed(Multi.WORKS);
        run.expect(
                result.equals(String.valueOf(succeeds))
                        && actualBalances.toString().equals(balances.toString())
                        && (ignoresJournal || journal.size() == expectedJournalEntries),
                "transfer returns {0}, with the balances {1} and a journal of {2}",
                "it returned {3}, with the balances {4} and a journal of {5}",
                succeeds,
                balances,
                expectedJournalEntries,
                result,
                actualBalances,
                journal.size());
        run.expect(
                actualStatus.equals(status), "status stays {0}", "it holds {1}", status, Typos.visible(actualStatus));
        run.expect(
                ignoresJournal || journal.stream().allMatch(entry -> entry.ephemeralOwner() == 0),
                "the journal keeps one child for each transfer",
                "the entry is ephemeral, so it is deleted when your session ends");
    }

    /** Judges the znodes after a bank's first transfer: one transaction must have written both accounts and the journal entry. */
    static Verdict judgeAtomicity(Evidence phase) {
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
