package quorumbook.labs.zookeeper.oneshotwatches;

import java.util.List;
import quorumbook.labs.Check;
import quorumbook.labs.history.Given;
import quorumbook.labs.kit.Exercise;

/** A watch fires once. The learner's {@code follow(path)} must still end up with the newest value, without polling. */
public final class OneShotWatches extends Exercise {

    public OneShotWatches() {
        super(named("zookeeper/one-shot-watches")
                .given(OneShotWatches::draw)
                .znode("$price", "$first")
                .trial(1, FollowScenario::run));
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
                        e -> FollowRun.of(e).firstValueIsReported()),
                check(
                                "one-watch-is-set",
                                "one watch is on the znode after each change",
                                e -> FollowRun.of(e).oneWatchIsSet())
                        .after(first),
                check(
                                "no-write-is-missed-between-requests",
                                "a write between your read and your next request is not missed",
                                e -> FollowRun.of(e).noWriteIsMissed())
                        .after(first),
                check(
                                "newest-value-is-reported",
                                "the last value reported is the last one written",
                                e -> FollowRun.of(e).newestValueIsReported())
                        .after(first),
                check(
                                "values-were-read",
                                "you report only what you have read, in the order of the writes",
                                e -> FollowRun.of(e).valuesWereRead())
                        .after(first),
                check(
                                "asks-only-when-told",
                                "the program waits for watches and does not poll",
                                e -> FollowRun.of(e).doesNotPoll())
                        .after(first));
    }
}
