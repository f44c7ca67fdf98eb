package quorumbook.labs.legacy;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.Polling;

/** Judges stored histories of revision 1 of the exercise {@code zookeeper/configuration}. */
@SuppressWarnings("deprecation") // This judge must not change, so it keeps using deprecated API.
final class ConfigurationJudges {
    private static final String OVERLAP = "reads and writes overlap";
    private static final String STALE = "an old revision is published again";
    private static final String RACE = "two publishers publish the same revision";
    private static final Note<String> PUBLISHED = Note.text("published");

    private ConfigurationJudges() {}

    static Map<String, Judge> judges() {
        return Map.of(
                "only-published-revisions",
                ConfigurationJudges::onlyPublished,
                "stale-publisher-is-refused",
                ConfigurationJudges::publishedOnce,
                "current-after-a-reconnect",
                Checks.completes("a follower was disconnected", "a follower's read is lost"),
                "followers-do-not-poll",
                evidence -> Polling.isAbsent(evidence.phase("nothing changes")));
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
