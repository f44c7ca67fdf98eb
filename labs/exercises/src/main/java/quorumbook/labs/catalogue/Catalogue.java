package quorumbook.labs.catalogue;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import quorumbook.labs.Lab;
import quorumbook.labs.LabId;
import quorumbook.labs.kafka.acks.Acks;
import quorumbook.labs.kafka.addabroker.AddABroker;
import quorumbook.labs.kafka.consumergroups.ConsumerGroups;
import quorumbook.labs.kafka.controllerelection.ControllerElection;
import quorumbook.labs.kafka.crashrecovery.CrashRecovery;
import quorumbook.labs.kafka.databaseoffsets.DatabaseOffsets;
import quorumbook.labs.kafka.deadletters.DeadLetters;
import quorumbook.labs.kafka.failingwrites.FailingWrites;
import quorumbook.labs.kafka.firstclient.FirstClient;
import quorumbook.labs.kafka.growinglag.GrowingLag;
import quorumbook.labs.kafka.highwatermark.HighWatermark;
import quorumbook.labs.kafka.idempotence.Idempotence;
import quorumbook.labs.kafka.kraftmigration.KRaftMigration;
import quorumbook.labs.kafka.kraftquorum.KRaftQuorum;
import quorumbook.labs.kafka.listeners.Listeners;
import quorumbook.labs.kafka.maintenance.Maintenance;
import quorumbook.labs.kafka.manyclients.ManyClients;
import quorumbook.labs.kafka.mininsync.MinInSync;
import quorumbook.labs.kafka.nminusone.NMinusOne;
import quorumbook.labs.kafka.offsetcommits.OffsetCommits;
import quorumbook.labs.kafka.racks.Racks;
import quorumbook.labs.kafka.rebalances.Rebalances;
import quorumbook.labs.kafka.retention.Retention;
import quorumbook.labs.kafka.sharegroups.ShareGroups;
import quorumbook.labs.kafka.store.StoreLinearizable;
import quorumbook.labs.kafka.store.StoreReplicate;
import quorumbook.labs.kafka.store.StoreRetries;
import quorumbook.labs.kafka.store.StoreSnapshots;
import quorumbook.labs.kafka.throughput.Throughput;
import quorumbook.labs.kafka.topicsandorder.TopicsAndOrder;
import quorumbook.labs.kafka.transactions.Transactions;
import quorumbook.labs.kafka.uncleanelection.UncleanElection;
import quorumbook.labs.zookeeper.acl.Acl;
import quorumbook.labs.zookeeper.compareandset.CompareAndSet;
import quorumbook.labs.zookeeper.configuration.Configuration;
import quorumbook.labs.zookeeper.containersandttl.ContainersAndTtl;
import quorumbook.labs.zookeeper.discovery.Discovery;
import quorumbook.labs.zookeeper.epochbeatszxid.EpochBeatsZxid;
import quorumbook.labs.zookeeper.firststart.FirstStart;
import quorumbook.labs.zookeeper.firstwatch.FirstWatch;
import quorumbook.labs.zookeeper.install.Install;
import quorumbook.labs.zookeeper.javaclient.JavaClient;
import quorumbook.labs.zookeeper.laterelection.LaterElection;
import quorumbook.labs.zookeeper.leaderfencing.LeaderFencing;
import quorumbook.labs.zookeeper.loadbalancing.LoadBalancing;
import quorumbook.labs.zookeeper.lock.Lock;
import quorumbook.labs.zookeeper.membership.Membership;
import quorumbook.labs.zookeeper.missedevents.MissedEvents;
import quorumbook.labs.zookeeper.missingserver.MissingServer;
import quorumbook.labs.zookeeper.multi.Multi;
import quorumbook.labs.zookeeper.naming.Naming;
import quorumbook.labs.zookeeper.nodekinds.NodeKinds;
import quorumbook.labs.zookeeper.observers.Observers;
import quorumbook.labs.zookeeper.ondisk.OnDisk;
import quorumbook.labs.zookeeper.oneshotwatches.OneShotWatches;
import quorumbook.labs.zookeeper.persistentwatches.PersistentWatches;
import quorumbook.labs.zookeeper.quorumloss.QuorumLoss;
import quorumbook.labs.zookeeper.reconfig.Reconfig;
import quorumbook.labs.zookeeper.rollingrestart.RollingRestart;
import quorumbook.labs.zookeeper.scheduler.SchedulerAssign;
import quorumbook.labs.zookeeper.scheduler.SchedulerFencing;
import quorumbook.labs.zookeeper.scheduler.SchedulerReassign;
import quorumbook.labs.zookeeper.scheduler.SchedulerTakeOver;
import quorumbook.labs.zookeeper.sessions.SessionsAndExpiry;
import quorumbook.labs.zookeeper.sizelimit.SizeLimit;
import quorumbook.labs.zookeeper.splitbrain.SplitBrain;
import quorumbook.labs.zookeeper.sync.Sync;
import quorumbook.labs.zookeeper.tree.Tree;
import quorumbook.labs.zookeeper.zab.Zab;

/** The explicit list of all built-in exercises. A new built-in exercise must be added here. */
public final class Catalogue {
    private static final List<Entry> ENTRIES = List.of(
            new Entry("zookeeper/tree", Tree::new),
            new Entry("zookeeper/node-kinds", NodeKinds::new),
            new Entry("zookeeper/first-watch", FirstWatch::new),
            new Entry("zookeeper/java-client", JavaClient::new),
            new Entry("zookeeper/compare-and-set", CompareAndSet::new),
            new Entry("zookeeper/size-limit", SizeLimit::new),
            new Entry("zookeeper/sessions", SessionsAndExpiry::new),
            new Entry("zookeeper/one-shot-watches", OneShotWatches::new),
            new Entry("zookeeper/install", Install::new),
            new Entry("zookeeper/first-start", FirstStart::new),
            new Entry("zookeeper/later-election", LaterElection::new),
            new Entry("zookeeper/lock", Lock::new),
            new Entry("zookeeper/naming", Naming::new),
            new Entry("zookeeper/configuration", Configuration::new),
            new Entry("zookeeper/membership", Membership::new),
            new Entry("zookeeper/discovery", Discovery::new),
            new Entry("zookeeper/load-balancing", LoadBalancing::new),
            new Entry("zookeeper/containers-and-ttl", ContainersAndTtl::new),
            new Entry("zookeeper/multi", Multi::new),
            new Entry("zookeeper/acl", Acl::new),
            new Entry("zookeeper/missed-events", MissedEvents::new),
            new Entry("zookeeper/persistent-watches", PersistentWatches::new),
            new Entry("zookeeper/quorum-loss", QuorumLoss::new),
            new Entry("zookeeper/sync", Sync::new),
            new Entry("zookeeper/reconfig", Reconfig::new),
            new Entry("zookeeper/observers", Observers::new),
            new Entry("zookeeper/on-disk", OnDisk::new),
            new Entry("zookeeper/leader-fencing", LeaderFencing::new),
            new Entry("kafka/first-client", FirstClient::new),
            new Entry("kafka/topics-and-order", TopicsAndOrder::new),
            new Entry("kafka/idempotence", Idempotence::new),
            new Entry("kafka/consumer-groups", ConsumerGroups::new),
            new Entry("kafka/offset-commits", OffsetCommits::new),
            new Entry("kafka/transactions", Transactions::new),
            new Entry("kafka/dead-letters", DeadLetters::new),
            new Entry("kafka/share-groups", ShareGroups::new),
            new Entry("kafka/retention", Retention::new),
            new Entry("kafka/listeners", Listeners::new),
            new Entry("kafka/controller-election", ControllerElection::new),
            new Entry("kafka/n-minus-one", NMinusOne::new),
            new Entry("kafka/min-in-sync", MinInSync::new),
            new Entry("kafka/unclean-election", UncleanElection::new),
            new Entry("kafka/high-watermark", HighWatermark::new),
            new Entry("kafka/kraft-quorum", KRaftQuorum::new),
            new Entry("kafka/maintenance", Maintenance::new),
            new Entry("kafka/acks", Acks::new),
            new Entry("zookeeper/rolling-restart", RollingRestart::new),
            new Entry("zookeeper/missing-server", MissingServer::new),
            new Entry("kafka/failing-writes", FailingWrites::new),
            new Entry("kafka/growing-lag", GrowingLag::new),
            new Entry("zookeeper/epoch-beats-zxid", EpochBeatsZxid::new),
            new Entry("kafka/crash-recovery", CrashRecovery::new),
            new Entry("kafka/add-a-broker", AddABroker::new),
            new Entry("kafka/throughput", Throughput::new),
            new Entry("kafka/many-clients", ManyClients::new),
            new Entry("zookeeper/zab", Zab::new),
            new Entry("zookeeper/split-brain", SplitBrain::new),
            new Entry("kafka/racks", Racks::new),
            new Entry("kafka/kraft-migration", KRaftMigration::new),
            new Entry("kafka/rebalances", Rebalances::new),
            new Entry("kafka/database-offsets", DatabaseOffsets::new),
            new Entry("zookeeper/scheduler-assign", SchedulerAssign::new),
            new Entry("zookeeper/scheduler-reassign", SchedulerReassign::new),
            new Entry("zookeeper/scheduler-take-over", SchedulerTakeOver::new),
            new Entry("zookeeper/scheduler-fencing", SchedulerFencing::new),
            new Entry("kafka/store-replicate", StoreReplicate::new),
            new Entry("kafka/store-linearizable", StoreLinearizable::new),
            new Entry("kafka/store-retries", StoreRetries::new),
            new Entry("kafka/store-snapshots", StoreSnapshots::new));

    /** Creates its exercise on first use, because creating all of them would delay the first prompt by a tenth of a second. */
    private static final class Entry {
        final String id;
        private final Supplier<Lab> constructor;
        private Optional<Lab> created = Optional.empty();

        Entry(String id, Supplier<Lab> constructor) {
            this.id = id;
            this.constructor = constructor;
        }

        synchronized Lab lab() {
            if (created.isEmpty()) {
                created = Optional.of(constructor.get());
            }
            return created.get();
        }
    }

    private Catalogue() {}

    /** All built-in exercises. Their order has no meaning, because the syllabus defines the order of the lessons. */
    public static List<Lab> labs() {
        return ENTRIES.stream().map(Entry::lab).toList();
    }

    /** The built-in exercise with this id; empty if there is none. */
    public static Optional<Lab> find(LabId id) {
        return ENTRIES.stream()
                .filter(entry -> entry.id.equals(id.toString()))
                .findFirst()
                .map(Entry::lab);
    }

    /**
     * The built-in exercise with this id.
     *
     * @throws IllegalArgumentException if there is none; the message lists the existing ids
     */
    public static Lab of(LabId id) {
        return find(id).orElseThrow(() -> new IllegalArgumentException("there is no exercise " + id + "; there are "
                + String.join(", ", ENTRIES.stream().map(entry -> entry.id).toList())));
    }
}
