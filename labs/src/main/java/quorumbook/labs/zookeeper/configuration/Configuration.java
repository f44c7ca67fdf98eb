package quorumbook.labs.zookeeper.configuration;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Idle;
import quorumbook.labs.kit.Polling;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.program.NotRunnableException;

/** Configuration that is pushed to all workers, and is never a mix of two revisions or out of date. */
public final class Configuration extends Exercise {
    private static final String PUSH = "a new revision is published";
    private static final String OVERLAP = "reads and writes overlap";
    private static final String STALE = "an old revision is published again";
    private static final String RACE = "two publishers publish the same revision";
    private static final String DISCONNECT = "a follower was disconnected";
    private static final String LOST_READ = "a follower's read is lost";
    private static final String IDLE = "nothing changes";

    private static final Note<String> PUBLISHED = Note.text("published");

    public Configuration() {
        super(named("zookeeper/configuration")
                .given(draw -> draw.word("config", "/config-"))
                .znode("$config", "")
                .trial(
                        4,
                        trial -> new Scenario(
                                        trial,
                                        trial.freshZnode("config"),
                                        trial.workers("publisher", 2),
                                        trial.workers("follower", 2))
                                .run()));
    }

    private record Scenario(Trial trial, String path, List<Worker> publishers, List<Worker> followers) {

        void run() throws Exception {
            Worker follower = followers.get(0);
            trial.phase(PUSH);
            publish(1);
            for (Worker each : followers) {
                each.start(Call.of("followConfig", path));
            }
            awaitAll(1);
            for (int revision = 2; revision <= 3; revision++) {
                publish(revision);
                awaitAll(revision);
            }

            trial.phase(OVERLAP);
            // The follower gets time to read after each single write of the publisher.
            publishers.get(0).beforeReply(RequestKind.WRITE, path, () -> Idle.await(follower.link()));
            publish(4);
            publishers.get(0).beforeReply(RequestKind.WRITE, path, () -> {});
            awaitAll(4);
            follower.interleave(RequestKind.GET_DATA, path, () -> publish(5), () -> publish(6));
            awaitAll(6);

            trial.phase(STALE);
            publishers.get(1).expect(Call.of("publish", path, 5, settings(0)), false);

            trial.phase(RACE);
            trial.note(PUBLISHED, settings(7).toString());
            trial.race(publishers, path, publisher -> Call.of("publish", path, 7, settings(7)));
            awaitAll(7);

            trial.phase(DISCONNECT);
            follower.cutOff(() -> publish(8));
            awaitAll(8);

            trial.phase(LOST_READ);
            trial.during(new Fault.LostRequest(follower.link(), RequestKind.READ, path), () -> {
                publish(9);
                awaitAll(9);
            });

            trial.phase(IDLE);
            Polling.listen(trial, follower);
        }

        /** Every value differs between revisions, so any mix shows. Revision 3 drops a key. */
        private Map<String, String> settings(int revision) {
            Map<String, String> settings = new TreeMap<>(Map.of(
                    "host",
                    "db" + revision,
                    "port",
                    Integer.toString(5000 + 10 * Math.floorMod(path.hashCode(), 400) + revision)));
            if (revision < 3) {
                settings.put("user", "app" + revision);
            }
            return settings;
        }

        private void publish(int revision) throws NotRunnableException, InterruptedException {
            trial.note(PUBLISHED, settings(revision).toString());
            publishers.get(0).expect(Call.of("publish", path, revision, settings(revision)), true);
        }

        private void awaitAll(int revision) throws InterruptedException {
            for (Worker follower : followers) {
                follower.awaitReport("config", settings(revision));
            }
        }
    }

    @Override
    public List<Check> checks() {
        String first = "changes-reach-all-workers";
        return List.of(
                check(
                        first,
                        "every follower gets each new revision",
                        Checks.callable(
                                "boolean publish(String path, int revision, Map<String, String> settings) and followConfig(String path)",
                                Checks.completes(PUSH))),
                check(
                                "only-published-revisions",
                                "a follower never uses settings that nobody published",
                                Configuration::onlyPublished)
                        .after(first),
                check(
                                "stale-publisher-is-refused",
                                "a revision is published once, and only after the one before it",
                                Configuration::publishedOnce)
                        .after(first),
                check(
                                "current-after-a-reconnect",
                                "a follower catches up after it has lost its connection",
                                Checks.completes(DISCONNECT, LOST_READ))
                        .after(first),
                check(
                                "followers-do-not-poll",
                                "the followers wait for watches and do not poll",
                                e -> Polling.isAbsent(e.phase(IDLE)))
                        .after(first));
    }

    private static Verdict onlyPublished(Evidence evidence) {
        Evidence trial = evidence.lastTrial();
        List<String> published =
                trial.events(PUBLISHED).stream().map(PUBLISHED::read).toList();
        require(!published.isEmpty(), "nothing was published");
        for (Event.Reported report : trial.reports("config")) {
            if (!published.contains(report.value())) {
                return trial.expected("each report is one whole revision, as it was published")
                        .at(report)
                        .actual("{0} reported {1}, which nobody published", report.worker(), report.value());
            }
        }
        return Checks.completes(OVERLAP).judge(evidence);
    }

    private static Verdict publishedOnce(Evidence evidence) {
        evidence.phase(STALE);
        Evidence race = evidence.phase(RACE);
        List<String> results = race.results("publish");
        require(results.size() == 2, "the two publishers did not both return");
        return Collections.frequency(results, "true") == 1
                ? pass("one of two racing publishers won, and an old revision was refused")
                : race.expected("when {0}, exactly one of them gets true", RACE)
                        .at(race.calls("publish").get(1))
                        .actual("they got {0}", results);
    }
}
