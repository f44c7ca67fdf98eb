package quorumbook.agent.client;

import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import quorumbook.agent.protocol.Notice;
import quorumbook.agent.worker.Workers;

/**
 * Refuses the addresses that tutorials use, such as {@code localhost:2181}. The lab's servers listen elsewhere, and a
 * server of the user's own may listen there.
 */
public final class AddressGuard {
    private static final String THIS_MACHINE = "localhost|127\\.0\\.0\\.1|0\\.0\\.0\\.0|\\[::1]";

    /** Without a port, ZooKeeper's client takes 2181. */
    private static final Pattern ZOOKEEPER = Pattern.compile(
            "(?:" + THIS_MACHINE + "|(?:zookeeper|zoo|zk)\\d?)(?::218[1-5])?", Pattern.CASE_INSENSITIVE);

    private static final Pattern KAFKA = Pattern.compile(
            "(?:\\w+://)?(?:" + THIS_MACHINE + "|(?:kafka|broker)-?\\d?):(?:909[2-4]|[1-3]9092)",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern LOOPBACK =
            Pattern.compile("(?:\\w+://)?(?:" + THIS_MACHINE + ")(:\\d+)?", Pattern.CASE_INSENSITIVE);

    private static final Pattern BOOTSTRAP_SERVERS =
            Pattern.compile("\\sbootstrap\\.(?:servers|controllers) = \\[([^\n]*)]");

    private AddressGuard() {}

    /** @throws IllegalArgumentException if the connect string has such an address */
    static void refuseConnectString(String connectString) {
        refuse(
                connectString.replaceFirst("/.*", ""),
                ZOOKEEPER,
                Workers.environment().connectString(),
                "connectString()");
    }

    /** @param configuration as a Kafka client lists it when it is created */
    static void refuseKafkaConfiguration(String configuration) {
        Matcher servers = BOOTSTRAP_SERVERS.matcher(configuration);
        while (servers.find()) {
            refuse(servers.group(1), KAFKA, Workers.environment().bootstrapServers(), "bootstrapServers()");
        }
    }

    private static void refuse(String addresses, Pattern usual, String ofTheLab, String instead) {
        for (String each : addresses.split(",")) {
            String address = each.strip();
            if (usual.matcher(address).matches() && !isAmong(address, ofTheLab)) {
                // Curator, or the learner's own retry loop, may swallow the exception.
                Notice.FOREIGN_ADDRESS.send(address, instead);
                throw new IllegalArgumentException(Notice.FOREIGN_ADDRESS.inEnglish(address, instead));
            }
        }
    }

    /**
     * The playground listens on 2181 and 9092, and a broker of any lab may have drawn 19092. A name such as {@code kafka:9092}
     * is still another host.
     */
    static boolean isAmong(String address, String ofTheLab) {
        Matcher local = LOOPBACK.matcher(address);
        return local.matches() && (ofTheLab + ",").contains((local.group(1) == null ? ":2181" : local.group(1)) + ",");
    }

    /** A plain {@code Socket} asks the default proxy selector before it connects. */
    public static void guardSockets() {
        Optional<ProxySelector> before = Optional.ofNullable(ProxySelector.getDefault());
        ProxySelector.setDefault(new ProxySelector() {
            @Override
            public List<Proxy> select(URI uri) {
                String address = uri.getHost() + ":" + uri.getPort();
                refuseConnectString(address);
                refuse(address, KAFKA, Workers.environment().bootstrapServers(), "bootstrapServers()");
                return before.map(selector -> selector.select(uri)).orElse(List.of(Proxy.NO_PROXY));
            }

            @Override
            public void connectFailed(URI uri, SocketAddress address, IOException failure) {
                before.ifPresent(selector -> selector.connectFailed(uri, address, failure));
            }
        });
    }
}
