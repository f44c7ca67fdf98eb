package quorumbook.labs.zookeeper.missedevents;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.Verdict;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.fault.ClientLink;
import quorumbook.labs.fault.ClientLinks;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Model;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.ZooKeeperFaults;
import quorumbook.labs.workload.WatchQueue;

/** The learner predicts the watch events for changes during a disconnection, and writes a mirror (a cache) that tolerates lost events. */
public final class MissedEvents extends Exercise {
    private static final Question<Long> SET_TWICE = new Question<>(
            "set-twice",
            "A watched value is set twice during a disconnection. How many events arrive?",
            AnswerType.number());
    private static final Question<Long> CREATED_AND_DELETED = new Question<>(
            "came-and-went",
            "A watched, missing znode is created and deleted during a disconnection. How many events arrive?",
            AnswerType.number());
    private static final Question<Long> CHILD = new Question<>(
            "child-came-and-went",
            "A child of a watched list is created and deleted during a disconnection. How many events arrive?",
            AnswerType.number());
    /** The types of the watch events that arrived. There is one note per question id. */
    private static final Note<List<String>> EVENTS = Note.words("events for ", " ");

    private static final String EXPERIMENT = "the lab's client is disconnected";

    private static final Claim SETS_PREDICTED = Claim.of(
            "two-sets-were-predicted",
            "you predicted the events of two missed sets",
            e -> predicted(e, SET_TWICE, "the server sees only that the value has changed"));
    private static final Claim SHORT_LIFE_PREDICTED = Claim.of(
            "short-life-was-predicted",
            "you predicted the events of a znode that came and went",
            e -> predicted(
                    e, CREATED_AND_DELETED, "the znode is missing as before, and the server keeps no record of it"));
    private static final Claim CHILD_PREDICTED = Claim.of(
            "child-was-predicted",
            "you predicted the events of a child that came and went",
            e -> predicted(e, CHILD, "the list is the same, but the parent's pZxid has grown"));
    static final Claim FOLLOWS = Claim.of(
                    "mirror-follows-changes", "the mirror follows new, changed and deleted children")
            .calling("mirror(String path)");
    static final Claim CATCHES_UP = Claim.of("mirror-catches-up", "the mirror catches up after a lost connection")
            .after(FOLLOWS);
    private static final Claim SURVIVES_EXPIRY = Claim.of(
                    "mirror-survives-expiry", "the mirror goes on in a new session")
            .after(FOLLOWS);
    static final Claim NO_POLLING = Claim.of(
                    "mirror-does-not-poll", "the mirror uses watches, and sends nothing in five idle seconds")
            .after(FOLLOWS);

    public MissedEvents() {
        super(named("zookeeper/missed-events")
                .revision(2)
                .given(draw -> draw.word("stock", "/stock-").word("play", "/play-"))
                .asks(SET_TWICE, CREATED_AND_DELETED, CHILD)
                .znode("$stock/apples", "3")
                .program(
                        1,
                        SETS_PREDICTED,
                        SHORT_LIFE_PREDICTED,
                        CHILD_PREDICTED,
                        FOLLOWS,
                        CATCHES_UP,
                        SURVIVES_EXPIRY,
                        NO_POLLING)
                .script(MissedEvents::experiment)
                .independentSearches(
                        FOLLOWS.holdsWhen("children change", run -> new MirrorScenarios(run).changesBetweenReads()),
                        CATCHES_UP
                                .holdsWhen(
                                        "the connection is lost",
                                        run -> new MirrorScenarios(run).disconnectionWhileIdle(),
                                        run -> new MirrorScenarios(run).lostReads())
                                .budget(18),
                        SURVIVES_EXPIRY
                                .holdsWhen(
                                        "the session expires",
                                        run -> new MirrorScenarios(run).expiryWhileIdle(),
                                        run -> new MirrorScenarios(run).expiryDuringReads())
                                .budget(9),
                        NO_POLLING
                                .holdsWhen("nothing changes", run -> new MirrorScenarios(run).nothingChanges())
                                .startedEarly(),
                        FOLLOWS.holdsWhen(
                                        "a watcher runs before a call returns",
                                        run -> new MirrorScenarios(run).watcherRunsFirst())
                                .budget(6)
                                .addedLater(),
                        FOLLOWS.holdsInWalks(
                                        "faults and changes come in a random order",
                                        (run, walk) -> new MirrorScenarios(run).randomEvents(walk))
                                .budget(6),
                        FOLLOWS.holdsForOrdinaryData("the data is varied", MirrorScenarios::ordinaryChildren))
                .onFailure(
                        "the last report(\"mirror\", …)",
                        "Your mirror did not report the current children with their values.")
                .extended(ZooKeeperFaults.searches((run, faults) -> new MirrorScenarios(run).survivesFaults(faults))));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(4, CATCHES_UP)
                .shares(3, FOLLOWS, SURVIVES_EXPIRY)
                .shares(2, NO_POLLING));
    }

    private static void experiment(Trial trial) throws Exception {
        trial.phase(EXPERIMENT);
        Model tree = new Model(trial, trial.freshZnode("play"));
        tree.put(SET_TWICE.id(), "1");
        tree.put(CHILD.id(), "");
        ClientLinks links = ClientLinks.to(trial.cluster());
        ClientLink link = trial.closeAtEnd(links).to(NodeId.zk(1));
        ZooKeeper client = trial.client(links.connectString());
        List<WatchedEvent> events = new CopyOnWriteArrayList<>();
        Watcher watcher = events::add;
        client.getData(tree.path(SET_TWICE.id()), watcher, null);
        client.exists(tree.path(CREATED_AND_DELETED.id()), watcher);
        client.getChildren(tree.path(CHILD.id()), watcher);
        trial.during(new Fault.ClientsCut(link), () -> {
            tree.put(SET_TWICE.id(), "2");
            tree.put(SET_TWICE.id(), "3");
            for (String name : List.of(CREATED_AND_DELETED.id(), CHILD.id() + "/child")) {
                tree.put(name, "");
                tree.remove(name);
            }
        });
        // After reconnecting, the client sends its watches before any other request, so their events arrive before this
        // reply.
        if (!Eventually.look(Duration.ofSeconds(10), () -> client.exists("/", false), stat -> true)
                .satisfied()) {
            throw new ClusterException("The lab's own client did not reconnect. Is the machine busy?");
        }
        WatchQueue.drain(client);
        for (Question<?> question : List.of(SET_TWICE, CREATED_AND_DELETED, CHILD)) {
            trial.note(
                    EVENTS.of(question.id()),
                    events.stream()
                            .filter(event -> tree.path(question.id()).equals(event.getPath()))
                            .map(event -> event.getType().name())
                            .toList());
        }
    }

    private static Verdict predicted(Evidence evidence, Question<Long> question, String why) {
        List<String> events = evidence.phase(EXPERIMENT).get(EVENTS.of(question.id()));
        return question.answer(evidence).compare((long) events.size(), "the lab's client got {0}: {1}", events, why);
    }
}
