package quorumbook.labs.zookeeper.javaclient;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.stopWith;

import java.util.List;
import org.apache.zookeeper.CreateMode;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.history.Znode;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.Subtree;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Typos;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.Znodes;

/** The first Java client: writes and reads text, whether or not the znode exists. */
public final class JavaClient extends Exercise {
    private static final String CREATE = "the znode is new";
    private static final String OVERWRITE = "the znode exists already";
    private static final String READ = "another client wrote the znode";
    private static final String MISSING = "the znode does not exist";
    private static final Note<String> TEXT = Note.text("text to put");

    public JavaClient() {
        super(named("zookeeper/java-client")
                .given(draw -> draw.word("app", "/app-"))
                .znode("$app", "")
                .trial(1, JavaClient::trial));
    }

    private static void trial(Trial trial) throws Exception {
        String app = trial.freshZnode("app");
        Worker client = trial.worker("client");

        trial.phase(CREATE);
        put(trial, client, app + "/new");

        trial.phase(OVERWRITE);
        String old = Znodes.create(trial.bench(), app + "/old", "", CreateMode.PERSISTENT);
        // With dataVersion 1, a write that always names version 0 is refused.
        trial.bench().zooKeeper().setData(old, new byte[] {'x'}, -1);
        put(trial, client, old);

        trial.phase(READ);
        String text = text(trial);
        client.expect(read(Znodes.create(trial.bench(), app + "/theirs", text, CreateMode.PERSISTENT)), text);

        trial.phase(MISSING);
        client.expect(read(app + "/missing"), "null");
    }

    private static void put(Trial trial, Worker client, String path) throws Exception {
        String text = text(trial);
        trial.note(TEXT, text);
        client.call(Call.of("put", path, text));
        trial.inspect(path);
    }

    /** A worker shows both null and the empty text as nothing. */
    private static Call read(String path) {
        return Call.of("read", path).as("\"\" + {0}");
    }

    /** Neither ASCII nor ISO 8859-1 can encode it. */
    private static String text(Trial trial) {
        return "café for " + trial.random().nextInt(1000) + " €";
    }

    @Override
    public List<Check> checks() {
        String creates = "put-creates";
        return List.of(
                check(
                        creates,
                        "put creates a persistent znode with the text",
                        Checks.callable(
                                "void put(String path, String text) and String read(String path)",
                                JavaClient::creates)),
                check("put-overwrites", "put sets the text of a znode that exists", JavaClient::overwrites)
                        .after(creates),
                check("read-returns-the-text", "read returns the text of a znode", Checks.completes(READ))
                        .after(creates),
                check("read-returns-null", "read returns null if there is no such znode", Checks.completes(MISSING))
                        .after(creates));
    }

    private static Verdict creates(Evidence evidence) {
        Znode znode = written(evidence.phase(CREATE));
        return znode.ephemeralOwner() == 0
                ? pass("{0} holds {1}", znode.path(), Typos.visible(znode.data()))
                : evidence.expected("put creates a persistent znode")
                        .at(evidence.phase(CREATE).tree().event())
                        .actual("{0} was ephemeral, so it went with your program's session", znode.path());
    }

    private static Verdict overwrites(Evidence evidence) {
        Znode znode = written(evidence.phase(OVERWRITE));
        return znode.dataVersion() > 1
                ? pass("{0} holds {1}", znode.path(), Typos.visible(znode.data()))
                : evidence.expected("put keeps {0}, so its dataVersion goes up from 1", znode.path())
                        .see("zk stat {0}", znode.path())
                        .at(Event.TreeSeen.class)
                        .actual("dataVersion is {0}: it was deleted and created again", znode.dataVersion());
    }

    /** The znode after the phase's call of put. Fails the check unless it holds the text. */
    private static Znode written(Evidence phase) {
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
