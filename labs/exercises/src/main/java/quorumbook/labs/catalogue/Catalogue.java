package quorumbook.labs.catalogue;

import java.util.List;
import java.util.Optional;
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
    private static final List<Lab> LABS = List.of(
            new Tree(),
            new NodeKinds(),
            new FirstWatch(),
            new JavaClient(),
            new CompareAndSet(),
            new SizeLimit(),
            new SessionsAndExpiry(),
            new OneShotWatches(),
            new Install(),
            new FirstStart(),
            new LaterElection(),
            new Lock(),
            new Naming(),
            new Configuration(),
            new Membership(),
            new Discovery(),
            new LoadBalancing(),
            new ContainersAndTtl(),
            new Multi(),
            new Acl(),
            new MissedEvents(),
            new PersistentWatches(),
            new QuorumLoss(),
            new Sync(),
            new Reconfig(),
            new Observers(),
            new OnDisk(),
            new LeaderFencing(),
            new FirstClient(),
            new TopicsAndOrder(),
            new Idempotence(),
            new ConsumerGroups(),
            new OffsetCommits(),
            new Transactions(),
            new DeadLetters(),
            new ShareGroups(),
            new Retention(),
            new Listeners(),
            new ControllerElection(),
            new NMinusOne(),
            new MinInSync(),
            new UncleanElection(),
            new HighWatermark(),
            new KRaftQuorum(),
            new Maintenance(),
            new Acks(),
            new RollingRestart(),
            new MissingServer(),
            new FailingWrites(),
            new GrowingLag(),
            new EpochBeatsZxid(),
            new CrashRecovery(),
            new AddABroker(),
            new Throughput(),
            new ManyClients(),
            new Zab(),
            new SplitBrain(),
            new Racks(),
            new KRaftMigration(),
            new Rebalances(),
            new DatabaseOffsets(),
            new SchedulerAssign(),
            new SchedulerReassign(),
            new SchedulerTakeOver(),
            new SchedulerFencing(),
            new StoreReplicate(),
            new StoreLinearizable(),
            new StoreRetries(),
            new StoreSnapshots());

    private Catalogue() {}

    /** All built-in exercises. Their order has no meaning, because the syllabus defines the order of the lessons. */
    public static List<Lab> labs() {
        return LABS;
    }

    /** The built-in exercise with this id; empty if there is none. */
    public static Optional<Lab> find(LabId id) {
        return LABS.stream().filter(lab -> lab.id().equals(id)).findFirst();
    }

    /**
     * The built-in exercise with this id.
     *
     * @throws IllegalArgumentException if there is none; the message lists the existing ids
     */
    public static Lab of(LabId id) {
        return find(id).orElseThrow(() -> new IllegalArgumentException("there is no exercise " + id + "; there are "
                + String.join(
                        ", ", LABS.stream().map(lab -> lab.id().toString()).toList())));
    }
}
