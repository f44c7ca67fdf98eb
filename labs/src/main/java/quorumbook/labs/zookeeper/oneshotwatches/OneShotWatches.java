package quorumbook.labs.zookeeper.oneshotwatches;

import java.util.List;
import quorumbook.labs.Check;
import quorumbook.labs.history.Given;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Search;

/** A watch fires once. The learner's {@code follow(path)} must still end up with the newest value, without polling. */
public final class OneShotWatches extends Exercise {
    static final String ONE_WATCH = "one-watch-is-set";
    static final String NEWEST = "newest-value-is-reported";
    static final String VALUES_WERE_READ = "values-were-read";
    static final String NO_POLLING = "asks-only-when-told";

    private static final String START = "follow starts";
    private static final String CHANGES = "the value changes";
    private static final String GAP = "the value changes between two requests";
    private static final String REPORT = "the value changes during a report";
    private static final String IDLE = "nothing changes";
    private static final String BURSTS = "the value changes many times";

    public OneShotWatches() {
        super(named("zookeeper/one-shot-watches")
                .revision(2)
                .given(OneShotWatches::draw)
                .znode("$price", "$first")
                .search(
                        1,
                        Search.when(START, run -> new Follower(run).firstValue()),
                        Search.when(CHANGES, run -> new Follower(run).singleWrites()),
                        Search.when(GAP, run -> new Follower(run).writesBetweenRequests())
                                .budget(15),
                        Search.when(REPORT, run -> new Follower(run).writesDuringReports())
                                .budget(6),
                        Search.when(IDLE, run -> new Follower(run).nothingChanges())
                                .startedEarly(),
                        Search.when(BURSTS, run -> new Follower(run).bursts())));
    }

    private static Given.Drawing draw(Given.Drawing draw) {
        Given drawn = draw.word("price", "/price-")
                .number("whole", 100, 899)
                .number("cents", 10, 99)
                .done();
        return Given.from(drawn.seed()).put("price", drawn.value("price")).put("first", drawn.fill("$whole.$cents"));
    }

    @Override
    public List<Check> checks() {
        String first = "first-value-is-reported";
        return List.of(
                check(
                        first,
                        "follow(path) runs and reports the value that it finds",
                        Checks.callable("follow(String path)", Checks.completes(START))),
                check(ONE_WATCH, "one watch is on the znode after each change", Checks.completes(CHANGES))
                        .after(first),
                check(
                                "no-write-is-missed-between-requests",
                                "a write between your read and your next request is not missed",
                                Checks.completes(GAP))
                        .after(first),
                check(NEWEST, "the last value reported is the last one written", Checks.completes(REPORT, BURSTS))
                        .after(first),
                check(
                                VALUES_WERE_READ,
                                "you report only what you have read, in the order of the writes",
                                Checks.testedIn(REPORT, BURSTS))
                        .after(first),
                check(
                                NO_POLLING,
                                "the program waits for watches and does not poll",
                                Checks.completes(IDLE).and(Checks.testedIn(BURSTS)))
                        .after(first));
    }
}
