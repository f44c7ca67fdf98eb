package quorumbook.labs.cluster.config;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import quorumbook.labs.cluster.Endpoint;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.NodeSpec;
import quorumbook.labs.cluster.NodeSpec.Duty;
import quorumbook.labs.cluster.Software;

/** Generates Kafka's listener settings: one listener for clients, another for brokers if their address differs, and one for the quorum. */
final class Listeners {
    static final String CONTROLLER = "CONTROLLER";
    private static final String CLIENT = "CLIENT";
    private static final String BROKERS = "BROKERS";

    private record Listener(String name, Endpoint endpoint) {
        @Override
        public String toString() {
            return name + "://" + Layout.written(endpoint);
        }
    }

    private Listeners() {}

    static Properties write(Properties text, NodeSpec node, Layout layout) {
        Duty duty = node.duty();
        Address binds = layout.binds();
        List<Listener> open = new ArrayList<>();
        if (duty != Duty.CONTROLLER) {
            open.addAll(brokerListeners(binds));
        }
        if (duty != Duty.BROKER) {
            open.add(new Listener(CONTROLLER, binds.votes()));
        }
        Properties listening = text.with("listeners", joined(open));
        return duty == Duty.CONTROLLER
                ? listening.with("listener.security.protocol.map", CONTROLLER + ":PLAINTEXT")
                : advertised(listening, node, layout.seen(node.id()));
    }

    private static Properties advertised(Properties text, NodeSpec node, Address own) {
        List<Listener> told = brokerListeners(own);
        String quorum = node.software() == Software.KAFKA ? "," + CONTROLLER + ":PLAINTEXT" : "";
        return text.with("advertised.listeners", joined(told))
                .with("listener.security.protocol.map", protocols(told) + quorum)
                .with("inter.broker.listener.name", told.get(told.size() - 1).name());
    }

    /** During a migration, brokers in ZooKeeper mode and the KRaft controller connect to each other's listeners. */
    static Properties forMigration(Properties text, Layout layout) {
        List<Listener> ofBrokers = brokerListeners(layout.seen(NodeId.kafka(1)));
        return new Properties(new ConfigFile(text.text())
                .with("listener.security.protocol.map", protocols(ofBrokers) + "," + CONTROLLER + ":PLAINTEXT")
                .with(
                        "inter.broker.listener.name",
                        ofBrokers.get(ofBrokers.size() - 1).name())
                .text());
    }

    private static String protocols(List<Listener> listeners) {
        return listeners.stream().map(each -> each.name() + ":PLAINTEXT").collect(Collectors.joining(","));
    }

    private static List<Listener> brokerListeners(Address address) {
        Listener client = new Listener(CLIENT, address.client());
        return address.client().equals(address.peers())
                ? List.of(client)
                : List.of(client, new Listener(BROKERS, address.peers()));
    }

    private static String joined(List<Listener> listeners) {
        return listeners.stream().map(Listener::toString).collect(Collectors.joining(","));
    }
}
