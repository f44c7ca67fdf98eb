package quorumbook.labs.legacy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.Check;
import quorumbook.labs.Lab;
import quorumbook.labs.Report;
import quorumbook.labs.ScoringRun;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Judge;

/** Judges a stored history with the judges of the exercise revision that recorded it. */
public final class StoredHistories {
    /** For each exercise, the judges of its earlier revisions, oldest first. */
    private static final Map<String, List<Map<String, Judge>>> EARLIER_JUDGES = Map.ofEntries(
            Map.entry("kafka/consumer-groups", List.of(ConsumerGroupsJudges.judges())),
            Map.entry("kafka/first-client", List.of(FirstClientJudges.judges())),
            Map.entry("kafka/idempotence", List.of(IdempotenceJudges.judges())),
            Map.entry("kafka/many-clients", List.of(ManyClientsJudges.judges())),
            Map.entry("kafka/offset-commits", List.of(OffsetCommitsJudges.judges())),
            Map.entry("zookeeper/compare-and-set", List.of(CompareAndSetJudges.judges())),
            Map.entry("zookeeper/configuration", List.of(ConfigurationJudges.judges())),
            Map.entry("zookeeper/discovery", List.of(DiscoveryJudges.judges())),
            Map.entry("zookeeper/load-balancing", List.of(LoadBalancingJudges.judges())),
            Map.entry("zookeeper/lock", List.of(LockJudges.judges())),
            Map.entry("zookeeper/membership", List.of(MembershipJudges.judges())),
            Map.entry("zookeeper/missed-events", List.of(MissedEventsJudges.judges())),
            Map.entry("zookeeper/multi", List.of(MultiJudges.judges())),
            Map.entry("zookeeper/naming", List.of(NamingJudges.judges())),
            Map.entry("zookeeper/node-kinds", List.of(NodeKindsJudges.judges())),
            Map.entry("zookeeper/one-shot-watches", List.of(OneShotWatchesJudges.judges())),
            Map.entry("zookeeper/persistent-watches", List.of(PersistentWatchesJudges.judges())),
            Map.entry("zookeeper/sessions", List.of(SessionsJudges.judges())),
            Map.entry("zookeeper/size-limit", List.of(SizeLimitJudges.judges())));

    private StoredHistories() {}

    /** Like {@link Report#of}, for a history of any revision. An exercise that is not built in provides its own earlier judges. */
    public static Report judge(Lab lab, History history) {
        List<Map<String, Judge>> earlierJudges = EARLIER_JUDGES.get(lab.id().toString());
        return Report.of(earlierJudges == null ? lab : new WithEarlierJudges(lab, earlierJudges), history);
    }

    private static final class WithEarlierJudges extends Exercise {
        private final Lab current;
        private final List<Map<String, Judge>> earlierJudges;

        WithEarlierJudges(Lab current, List<Map<String, Judge>> earlierJudges) {
            super(named(current.id().toString()));
            this.current = current;
            this.earlierJudges = earlierJudges;
        }

        @Override
        public List<Check> checks() {
            return current.checks();
        }

        @Override
        public Optional<Check> extendedCheck() {
            return current.extendedCheck();
        }

        @Override
        public Optional<ScoringRun> scoringRun() {
            return current.scoringRun();
        }

        @Override
        protected List<Map<String, Judge>> earlierJudges() {
            return earlierJudges;
        }
    }
}
