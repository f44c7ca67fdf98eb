package quorumbook.repl.grading.queue.embedded;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.PortClaim;
import quorumbook.labs.cluster.StandaloneBroker;
import quorumbook.repl.grading.queue.QueueAdmin;
import quorumbook.repl.grading.queue.QueueConnection;
import quorumbook.repl.grading.queue.QueueException;
import quorumbook.repl.grading.queue.RunTopics;
import quorumbook.repl.net.ListenOptions;
import quorumbook.repl.net.http.Secrets;
import quorumbook.repl.runtime.AppContext;

/** A Kafka broker for one run of {@code grade}. Its data is deleted when it stops. */
public final class EmbeddedBroker implements AutoCloseable {
    public static final int DEFAULT_PORT = 7492;

    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final int MAX_RESTARTS = 3;

    private final StandaloneBroker process;
    private final BrokerSettings settings;
    private final Credentials credentials;
    private final List<PortClaim> portClaims;
    private int restarts;

    private EmbeddedBroker(
            StandaloneBroker process, BrokerSettings settings, Credentials credentials, List<PortClaim> portClaims) {
        this.process = process;
        this.settings = settings;
        this.credentials = credentials;
        this.portClaims = portClaims;
    }

    /**
     * Returns when workers can connect.
     *
     * @throws QueueException if it cannot start; nothing is left running then
     */
    public static EmbeddedBroker start(AppContext app, ListenOptions listen) throws InterruptedException {
        Credentials credentials = credentials(app.places().state().resolve("queue"));
        List<PortClaim> portClaims = List.of(PortClaim.onFreePort(new Random()), PortClaim.onFreePort(new Random()));
        EmbeddedBroker broker;
        try {
            BrokerSettings settings = settings(listen, portClaims);
            broker = new EmbeddedBroker(
                    app.startBroker(settings.brokerProperties(credentials)), settings, credentials, portClaims);
        } catch (RuntimeException e) {
            portClaims.forEach(PortClaim::close);
            throw e;
        }
        try {
            broker.awaitReady();
            return broker;
        } catch (RuntimeException | InterruptedException e) {
            broker.close();
            throw e;
        }
    }

    private static Credentials credentials(Path folder) throws InterruptedException {
        try {
            return Credentials.in(folder);
        } catch (IOException e) {
            throw new QueueException(
                    "The embedded broker has no credentials (" + e.getMessage() + "). Delete " + folder
                            + " for new ones; workers then need the new file.",
                    e);
        }
    }

    /** Creates the settings. First binds the workers' port as a test, because the broker would report a port in use only in its log. */
    private static BrokerSettings settings(ListenOptions listen, List<PortClaim> portClaims) {
        int wanted = listen.port().orElse(DEFAULT_PORT);
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(new InetSocketAddress(listen.address(), wanted));
            String port = ":" + probe.getLocalPort();
            return new BrokerSettings(
                    listen.urlHost() + port,
                    listen.host(Optional.empty()) + port,
                    portClaims.get(0).port(),
                    portClaims.get(1).port(),
                    Secrets.create());
        } catch (IOException e) {
            throw new QueueException(
                    "The embedded broker cannot listen on %s:%d (%s). --listen takes an address of this machine, and --port a free port."
                            .formatted(listen.urlHost(), wanted, e.getMessage()),
                    e);
        }
    }

    private void awaitReady() throws InterruptedException {
        Eventually.holds(START_TIMEOUT, () -> !process.isAlive() || isListening());
        try (Admin admin = connection().admin()) {
            Eventually.Sight<Boolean> ready = Eventually.look(
                    START_TIMEOUT,
                    Duration.ofMillis(200),
                    () -> !process.isAlive() || allowWorkers(admin),
                    Boolean::booleanValue);
            if (!ready.satisfied() || !process.isAlive()) {
                throw failure("did not start");
            }
        }
    }

    private boolean isListening() throws IOException {
        try (Socket socket = new Socket("127.0.0.1", settings.localPort())) {
            return socket.isConnected();
        }
    }

    /** Creates the ACLs that let workers read jobs and write results, and nothing else. Returns true, or throws. */
    private static boolean allowWorkers(Admin admin) throws InterruptedException {
        List<AclBinding> rules = List.of(
                allow(ResourceType.TOPIC, RunTopics.JOBS_PREFIX, AclOperation.READ),
                allow(ResourceType.TOPIC, RunTopics.RESULTS_PREFIX, AclOperation.WRITE),
                allow(ResourceType.GROUP, RunTopics.GROUP, AclOperation.READ));
        QueueAdmin.await(admin.createAcls(rules).all());
        return true;
    }

    private static AclBinding allow(ResourceType type, String prefix, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, prefix, PatternType.PREFIXED),
                new AccessControlEntry("User:" + Credentials.WORKER, "*", operation, AclPermissionType.ALLOW));
    }

    /**
     * Restarts the process with its data if it has died, and returns whether it had died.
     *
     * @throws QueueException if it has died too often
     */
    public boolean restartIfDead() {
        if (process.isAlive()) {
            return false;
        }
        if (++restarts > MAX_RESTARTS) {
            throw failure("has died " + restarts + " times");
        }
        process.start();
        return true;
    }

    private QueueException failure(String what) {
        return new QueueException("The embedded broker " + what
                + ". Check the free memory and disk space, then type the same command again. Its last errors:\n"
                + String.join("\n", process.errors()));
    }

    /** The coordinator's connection, with administrator rights. */
    public QueueConnection connection() {
        return new QueueConnection(
                settings.localAddress(), credentials.clientSettings(BrokerSettings.ADMIN, settings.adminPassword()));
    }

    /** The address that workers pass to {@code --queue}. */
    public String address() {
        return settings.advertised();
    }

    /** The file that workers pass to {@code --command-config}. */
    public Path workerFile() {
        return credentials.workerFile();
    }

    @Override
    public void close() {
        process.close();
        portClaims.forEach(PortClaim::close);
    }
}
