package quorumbook.repl.grading.queue.embedded;

import java.util.HashMap;
import java.util.Map;
import quorumbook.labs.cluster.config.StandaloneFiles;

/**
 * The embedded broker's configuration. Even its loopback listeners need TLS and a password, since a machine may have other users.
 *
 * @param listen the address that the workers' listener binds to, as {@code host:port}
 * @param advertised the address that the broker advertises to workers
 * @param localPort on loopback, for the coordinator and the broker itself
 * @param controllerPort on loopback
 * @param adminPassword the password of the only user that may change anything; it is not stored outside the broker's folder
 */
record BrokerSettings(String listen, String advertised, int localPort, int controllerPort, String adminPassword) {
    static final String ADMIN = "coordinator";

    String localAddress() {
        return "127.0.0.1:" + localPort;
    }

    Map<String, String> brokerProperties(Credentials credentials) {
        Map<String, String> all = new HashMap<>(listeners());
        all.putAll(security(credentials));
        // Heartbeats are frequent, because a worker gets its first job only after one or two of them.
        all.put("group.share.min.heartbeat.interval.ms", "1000");
        all.put("group.share.heartbeat.interval.ms", "1000");
        all.put("group.share.max.size", "1000");
        return all;
    }

    private Map<String, String> listeners() {
        String controller = "127.0.0.1:" + controllerPort;
        return Map.of(
                "listeners",
                "WORKERS://%s,LOCAL://%s,CONTROLLER://%s".formatted(listen, localAddress(), controller),
                "advertised.listeners",
                "WORKERS://%s,LOCAL://%s,CONTROLLER://%s".formatted(advertised, localAddress(), controller),
                "listener.security.protocol.map",
                "WORKERS:SASL_SSL,LOCAL:SASL_SSL,CONTROLLER:SASL_SSL",
                "inter.broker.listener.name",
                "LOCAL",
                "controller.listener.names",
                "CONTROLLER",
                "controller.quorum.voters",
                StandaloneFiles.NODE.serverId() + "@" + controller);
    }

    private Map<String, String> security(Credentials credentials) {
        String admin = Credentials.jaasConfig(
                "username=\"%1$s\" password=\"%2$s\" user_%1$s=\"%2$s\"".formatted(ADMIN, adminPassword));
        Map<String, String> all = new HashMap<>(Map.of(
                "sasl.enabled.mechanisms",
                "PLAIN",
                "sasl.mechanism.inter.broker.protocol",
                "PLAIN",
                "sasl.mechanism.controller.protocol",
                "PLAIN",
                "listener.name.local.plain.sasl.jaas.config",
                admin,
                "listener.name.controller.plain.sasl.jaas.config",
                admin,
                "listener.name.workers.plain.sasl.jaas.config",
                Credentials.jaasConfig("user_%s=\"%s\"".formatted(Credentials.WORKER, credentials.workerPassword())),
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users",
                "User:" + ADMIN));
        all.putAll(Map.of(
                "ssl.keystore.type",
                "PKCS12",
                "ssl.keystore.location",
                credentials.keyStore().toString(),
                "ssl.keystore.password",
                credentials.keyStorePassword(),
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.certificates",
                credentials.certificate(),
                "ssl.endpoint.identification.algorithm",
                ""));
        return all;
    }

    @Override
    public String toString() {
        return "BrokerSettings for " + listen;
    }
}
