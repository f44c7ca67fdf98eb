package quorumbook.agent;

import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/**
 * Prints what the learner's own code logs at INFO and above, and nothing from the libraries.
 *
 * <p>Both client libraries log their addresses in the client's constructor, before they connect. Neither has another hook
 * that sees every client, so this is where {@link UsualAddresses} refuses one, where {@link QuickReconnect} is installed,
 * and where {@link KafkaSettings} are noted.
 */
final class LearnerLogger extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1L;
    private static final String ZOOKEEPER = "org.apache.zookeeper.ZooKeeper";
    private static final String CONNECTION = "org.apache.zookeeper.ClientCnxn";
    private static final String OPENING_SOCKET = "Opening socket connection to server {}.";
    private static final String CONNECTING = "Initiating client connection, connectString=";

    private final boolean isLearners;

    private LearnerLogger(String name, boolean isLearners) {
        this.name = name;
        this.isLearners = isLearners;
    }

    static boolean isLibraryName(String name) {
        return name.startsWith("org.apache.") || name.startsWith("io.netty.");
    }

    static Logger ofLearner(String name) {
        return new LearnerLogger(name, true);
    }

    static Logger ofLibrary(String name) {
        return name.equals(ZOOKEEPER) || name.equals(CONNECTION) || isKafkaConfiguration(name)
                ? new LearnerLogger(name, false)
                : new LibraryLogger(name);
    }

    private static boolean isKafkaConfiguration(String name) {
        return name.startsWith("org.apache.kafka.") && name.endsWith("Config");
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level level,
            @Nullable Marker marker,
            @Nullable String pattern,
            Object @Nullable [] arguments,
            @Nullable Throwable thrown) {
        if (!isLearners && name.equals(CONNECTION)) {
            ofConnection(pattern, arguments, thrown);
            return;
        }
        String message = String.valueOf(MessageFormatter.basicArrayFormat(pattern, arguments));
        if (!isLearners && name.equals(ZOOKEEPER)) {
            if (message.startsWith(CONNECTING)) {
                UsualAddresses.refuseConnectString(
                        message.substring(CONNECTING.length(), message.indexOf(" sessionTimeout=")));
            }
        } else if (!isLearners && isKafkaConfiguration(name)) {
            UsualAddresses.refuseKafkaConfiguration(message);
            if (WorkerLogs.areKept()) {
                KafkaSettings.logged(message);
            }
        } else {
            // JShell puts each class into a wrapper, whose name means nothing to the learner.
            System.err.println(level + " " + name.replaceFirst("^REPL\\.\\$JShell\\$\\w+\\$", "") + " - " + message);
            if (thrown != null) {
                thrown.printStackTrace(System.err);
            }
        }
    }

    private static void ofConnection(
            @Nullable String pattern, Object @Nullable [] arguments, @Nullable Throwable thrown) {
        if (thrown != null) {
            WorkerLogs.loggedByLibrary(thrown);
        } else if (OPENING_SOCKET.equals(pattern)
                && arguments != null
                && arguments[0] instanceof InetSocketAddress server) {
            Instances.withZooKeeperPort(server.getPort()).ifPresent(QuickReconnect::install);
        }
    }

    @Override
    protected @Nullable String getFullyQualifiedCallerName() {
        return null;
    }

    @Override
    public boolean isTraceEnabled() {
        return false;
    }

    @Override
    public boolean isDebugEnabled() {
        return false;
    }

    @Override
    public boolean isInfoEnabled() {
        return true;
    }

    @Override
    public boolean isWarnEnabled() {
        return true;
    }

    @Override
    public boolean isErrorEnabled() {
        return true;
    }
}
