package quorumbook.labs.zookeeper.javaclient;

import static java.nio.charset.StandardCharsets.UTF_8;
import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.stopWith;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.history.Znode;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.OrdinaryData;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Recovery;
import quorumbook.labs.kit.Subtree;
import quorumbook.labs.kit.Trait;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Typos;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.Znodes;
import quorumbook.labs.kit.ZooKeeperFaults;

/** The learner's first Java client: it writes and reads text, whether or not the znode exists. */
public final class JavaClient extends Exercise {
    private static final String CREATE = "the znode is new";
    private static final String OVERWRITE = "the znode exists already";
    private static final String READ = "another client wrote the znode";
    private static final String MISSING = "the znode does not exist";
    private static final Note<String> TEXT = Note.text("text to put");

    private static final Claim CREATES = Claim.of(
                    "put-creates", "put creates a persistent znode with the text", JavaClient::creates)
            .calling("void put(String path, String text) and String read(String path)");
    private static final Claim OVERWRITES = Claim.of(
                    "put-overwrites", "put sets the text of a znode that exists", JavaClient::overwrites)
            .after(CREATES);
    private static final Claim READS_TEXT = Claim.of(
                    "read-returns-the-text", "read returns the text of a znode", Checks.completes(READ))
            .onFailure("read did not return the znode's text.")
            .after(CREATES);
    private static final Claim READS_NULL = Claim.of(
                    "read-returns-null", "read returns null if there is no such znode", Checks.completes(MISSING))
            .onFailure("read did not return null for a missing znode.")
            .after(CREATES);

    public JavaClient() {
        super(withHeadlines(named("zookeeper/java-client"))
                .given(draw -> draw.word("app", "/app-"))
                .znode("$app", "")
                .program(1, CREATES, OVERWRITES, READS_TEXT, READS_NULL)
                .script(JavaClient::script)
                .extended(ZooKeeperFaults.searches(JavaClient::survivesFaults)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(3, CREATES, OVERWRITES)
                .shares(2, READS_TEXT, READS_NULL)
                .script(asSeparateScript(JavaClient::create), CREATES)
                .script(asSeparateScript(JavaClient::overwrite), OVERWRITES)
                .script(asSeparateScript(JavaClient::readTexts), READS_TEXT)
                .script(asSeparateScript(JavaClient::readMissing), READS_NULL)
                .onlyIf("read returns a value for a znode that exists", JavaClient::readSomething, READS_NULL));
    }

    private static Builder withHeadlines(Builder exercise) {
        return exercise.onFailure("put creates a persistent znode", "put did not create a persistent znode.")
                .onFailure(
                        "put keeps {0}, so its dataVersion goes up from 1",
                        "put did not update the existing znode in place.")
                .onFailure("after put, {0} holds {1} in UTF-8", "After put, the znode did not hold the given text.");
    }

    /** Injects no faults, as the task mentions none. Each path is used again after a change, to detect a program that caches. */
    private static void script(Trial trial) throws Exception {
        String app = trial.freshZnode("app");
        Worker client = trial.tracedWorker("client");

        create(trial, client, app);
        overwrite(trial, client, app);
        readTexts(trial, client, app);
        String pathPutByProgram = app + "/own";
        client.call(Call.of("put", pathPutByProgram, text(trial)));
        Znodes.recreate(trial.bench(), pathPutByProgram, "changed after put");
        client.expect(read(pathPutByProgram), quoted("changed after put"));
        readMissing(trial, client, app);
        Znodes.delete(trial.bench(), pathPutByProgram);
        client.expect(read(pathPutByProgram), "null");
        if (trial.holds(CREATES, OVERWRITES)) {
            trial.search(READS_TEXT.holdsForOrdinaryData("the data is varied", JavaClient::ordinaryTexts));
        }
    }

    private static void ordinaryTexts(Case run) throws Exception {
        OrdinaryData data = run.data().without(Trait.MANY_NAMES);
        String app = data.freshZnode("app");
        Worker client = run.worker("client");
        String old = Znodes.create(run.bench(), app + "/old", "", CreateMode.PERSISTENT);
        data.raiseVersion(old);
        for (Map.Entry<String, String> entry : data.entries().entrySet()) {
            String path = app + "/" + entry.getKey();
            run.charge(CREATES, () -> expectPut(run, client, path, entry.getValue()));
            run.charge(OVERWRITES, () -> expectPut(run, client, old, entry.getValue()));
            client.expectText(Call.of("read", path), entry.getValue());
        }
        if (data.has("a znode has no data")) {
            String bare = run.bench()
                    .zooKeeper()
                    .create(app + "/bare", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            client.expectText(Call.of("read", bare), "");
            run.charge(OVERWRITES, () -> expectPut(run, client, bare, "tea"));
        }
    }

    private static void expectPut(Case run, Worker client, String path, String text) throws Exception {
        put(run, client, path, text);
        run.expect(evidence -> passWithText(requireWrittenZnode(evidence)));
    }

    private interface ScriptPhase {
        void run(Trial trial, Worker client, String app) throws Exception;
    }

    private static Step<Trial> asSeparateScript(ScriptPhase scriptPhase) {
        return trial -> scriptPhase.run(trial, trial.tracedWorker("client"), trial.freshZnode("app"));
    }

    private static void create(Trial trial, Worker client, String app) throws Exception {
        trial.phase(CREATE);
        String fresh = app + "/new";
        if (put(trial, client, fresh, text(trial))) {
            Znodes.delete(trial.bench(), fresh);
            put(trial, client, fresh, twoLines(trial));
        }
    }

    private static void overwrite(Trial trial, Worker client, String app) throws Exception {
        trial.phase(OVERWRITE);
        String old = Znodes.create(trial.bench(), app + "/old", "", CreateMode.PERSISTENT);
        String repeated = text(trial);
        // If CREATES failed, the program may lose spaces or line breaks. Texts without them avoid counting that mistake
        // twice.
        List<String> texts =
                trial.hasFailed(CREATES) ? List.of("tea", "tea", "") : List.of(repeated, repeated, "", twoLines(trial));
        for (String text : texts) {
            // This also raises dataVersion, so a write with version 0 or with a cached version is refused.
            set(trial, old, "x");
            if (!put(trial, client, old, text)) {
                break;
            }
        }
    }

    private static void readTexts(Trial trial, Worker client, String app) throws Exception {
        trial.phase(READ);
        for (String text : List.of(text(trial), twoLines(trial))) {
            String pathWrittenByTrial = app + "/theirs";
            Znodes.recreate(trial.bench(), pathWrittenByTrial, text);
            client.expect(read(pathWrittenByTrial), quoted(text));
        }
    }

    private static void readMissing(Trial trial, Worker client, String app) throws Exception {
        trial.phase(MISSING);
        client.expect(read(app + "/missing"), "null");
        client.expect(read(app + "/missing/child"), "null");
    }

    private static void readSomething(Case run) throws Exception {
        String result = run.worker("client").call(read(run.freshZnode("app", "tea")));
        run.expect(!result.equals("null"), "read returns a value for a znode that exists", "it returned {0}", result);
    }

    private static void survivesFaults(Case run, ZooKeeperFaults faults) throws Exception {
        String path = run.freshZnode("app") + "/greeting";
        Worker client = run.worker("client");
        faults.expose(client);
        Recovery.attempt(run, client, () -> {
            for (String text : List.of("hello", "welcome")) {
                expectPut(run, client, path, text);
            }
            run.charge(READS_TEXT, () -> client.expect(read(path), quoted("welcome")));
        });
    }

    private static void set(Trial trial, String path, String text) throws Exception {
        trial.bench().zooKeeper().setData(path, text.getBytes(UTF_8), -1);
    }

    /** Calls put, and returns whether the znode holds the text. If not, end the phase, because the checks judge only its last put. */
    private static boolean put(Trial trial, Worker client, String path, String text) throws Exception {
        trial.note(TEXT, text);
        client.call(Call.of("put", path, text));
        return trial.inspect(path).find(path).map(Znode::data).equals(Optional.of(text));
    }

    /** A call of read whose result is formatted like {@link #quoted}, so that spaces are visible and null differs from every text. */
    private static Call read(String path) {
        return Call.of("read", path).as("""
                java.util.Optional.ofNullable({0})
                        .map(found -> ("'" + found + "'").replace("\\n", "\\\\n")).orElse("null")""");
    }

    private static String quoted(String text) {
        return "'" + text.replace("\n", "\\n") + "'";
    }

    private static String twoLines(Trial trial) {
        return " Menu\n" + text(trial) + " ";
    }

    /**
     * Returns a text that neither ASCII nor ISO 8859-1 can encode. Once {@link #CREATES} has failed, the text is plain ASCII, so that a
     * wrong encoding does not fail the other claims too.
     */
    private static String text(Trial trial) {
        if (trial.hasFailed(CREATES)) {
            return "tea for " + trial.random().nextInt(1000);
        }
        return "café for " + trial.random().nextInt(1000) + " €";
    }

    private static Verdict creates(Evidence evidence) {
        Znode znode = requireWrittenZnode(evidence.phase(CREATE));
        return znode.ephemeralOwner() == 0
                ? passWithText(znode)
                : evidence.expected("put creates a persistent znode")
                        .at(evidence.phase(CREATE).tree().event())
                        .actual("{0} was ephemeral, so it went with your program's session", znode.path());
    }

    private static Verdict overwrites(Evidence evidence) {
        Znode znode = requireWrittenZnode(evidence.phase(OVERWRITE));
        return znode.dataVersion() > 1
                ? passWithText(znode)
                : evidence.expected("put keeps {0}, so its dataVersion goes up from 1", znode.path())
                        .see("zk stat {0}", znode.path())
                        .at(Event.TreeSeen.class)
                        .actual("dataVersion is {0}: it was deleted and created again", znode.dataVersion());
    }

    private static Verdict passWithText(Znode znode) {
        return pass("{0} holds {1}", znode.path(), Typos.visible(znode.data()));
    }

    /** Returns the znode as it was after the phase's call of put. Fails the check unless the znode holds the text that was put. */
    private static Znode requireWrittenZnode(Evidence phase) {
        Subtree tree = phase.tree();
        String text = phase.get(TEXT);
        Failure failure = phase.expected("after put, {0} holds {1} in UTF-8", tree.root(), Typos.visible(text))
                .see("zk get {0}", tree.root())
                .at(tree.event());
        Znode znode = tree.find(tree.root()).orElseThrow(() -> stopWith(failure.actual("there is no such znode")));
        if (!znode.data().equals(text)) {
            throw stopWith(failure.actual("it holds {0}", Typos.visible(znode.data())));
        }
        return znode;
    }
}
