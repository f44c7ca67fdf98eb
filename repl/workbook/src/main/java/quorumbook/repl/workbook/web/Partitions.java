package quorumbook.repl.workbook.web;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import quorumbook.labs.observe.PartitionSight;
import quorumbook.labs.observe.ReplicaSight;
import quorumbook.labs.observe.replica.ReplicaWatch;
import quorumbook.labs.text.Texts;

/** The Kafka partitions that the live page draws. {@code hidden} is the number of further partitions, which are not drawn. */
record Partitions(List<Partition> shown, int hidden) {
    static final int MAX_SHOWN = ReplicaWatch.MAX_PARTITIONS;
    static final Partitions NONE = new Partitions(List.of(), 0);

    /**
     * @param name as in {@code orders-0}
     * @param maxLogEnd the greatest log end offset so far; it scales the drawing, and if it shrank, lost records would look like catching up
     */
    record Partition(String name, OptionalInt leader, List<Replica> replicas, long maxLogEnd) {
        String topic() {
            return name.substring(0, name.lastIndexOf('-'));
        }

        Optional<Replica> on(int broker) {
            return replicas.stream().filter(each -> each.broker() == broker).findFirst();
        }

        /** The leader's high watermark, if the leader has answered. */
        OptionalLong highWatermark() {
            return leader.isEmpty()
                    ? OptionalLong.empty()
                    : on(leader.getAsInt())
                            .filter(Replica::answered)
                            .map(Replica::highWatermark)
                            .orElse(OptionalLong.empty());
        }

        List<Integer> isr() {
            return replicas.stream()
                    .filter(Replica::inSync)
                    .map(Replica::broker)
                    .toList();
        }
    }

    /** @param answered false if the offsets are those that the broker reported earlier */
    record Replica(int broker, boolean inSync, OptionalLong logEnd, OptionalLong highWatermark, boolean answered) {}

    /** The partitions after a new observation. A replica that did not answer keeps its last offsets. */
    Partitions updated(List<PartitionSight> observations) {
        return new Partitions(
                observations.stream().limit(MAX_SHOWN).map(this::partition).toList(),
                Math.max(0, observations.size() - MAX_SHOWN));
    }

    private Partition partition(PartitionSight observation) {
        String name = observation.name();
        List<Replica> before = named(name).map(Partition::replicas).orElse(List.of());
        List<Replica> replicas =
                observation.replicas().stream().map(now -> replica(now, before)).toList();
        long maxLogEnd = replicas.stream()
                .mapToLong(replica -> replica.logEnd().orElse(0))
                .reduce(named(name).map(Partition::maxLogEnd).orElse(0L), Math::max);
        return new Partition(name, observation.leader(), replicas, maxLogEnd);
    }

    private static Replica replica(ReplicaSight now, List<Replica> before) {
        if (now.logEnd().isPresent()) {
            // The high watermark is read after the log end, so it may be newer. A log is never shorter than its high
            // watermark.
            long end = Math.max(now.logEnd().getAsLong(), now.highWatermark().orElse(0));
            return new Replica(now.broker(), now.inSync(), OptionalLong.of(end), now.highWatermark(), true);
        }
        Optional<Replica> last =
                before.stream().filter(old -> old.broker() == now.broker()).findFirst();
        return new Replica(
                now.broker(),
                now.inSync(),
                last.map(Replica::logEnd).orElse(OptionalLong.empty()),
                last.map(Replica::highWatermark).orElse(OptionalLong.empty()),
                false);
    }

    private Optional<Partition> named(String name) {
        return shown.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /** The changes of leaders and ISRs. */
    List<Caption> changesSince(Partitions earlier) {
        List<Caption> captions = new ArrayList<>();
        for (Partition now : shown) {
            earlier.named(now.name()).ifPresent(then -> {
                if (!now.leader().equals(then.leader())) {
                    captions.add(
                            now.leader().isPresent()
                                    ? new Caption(
                                            Caption.Kind.ROLE,
                                            Texts.of(
                                                    "{0}: {1} now leads",
                                                    now.name(),
                                                    broker(now.leader().getAsInt())))
                                    : new Caption(Caption.Kind.FAULT, Texts.of("{0} has no leader", now.name())));
                }
                if (!now.isr().equals(then.isr())) {
                    boolean shrank = now.isr().size() < then.isr().size();
                    captions.add(new Caption(
                            shrank ? Caption.Kind.FAULT : Caption.Kind.REPAIR,
                            Texts.of(
                                    shrank ? "{0}: the ISR shrank to {1}" : "{0}: the ISR is now {1}",
                                    now.name(),
                                    brokers(now.isr()))));
                }
            });
        }
        return captions;
    }

    private static String brokers(List<Integer> ids) {
        return ids.isEmpty()
                ? "no broker"
                : ids.stream().sorted().map(Partitions::broker).collect(Texts.joining(", "));
    }

    /** A broker's {@code node.id} is the number in its name. */
    static String broker(int id) {
        return "kafka" + id;
    }
}
