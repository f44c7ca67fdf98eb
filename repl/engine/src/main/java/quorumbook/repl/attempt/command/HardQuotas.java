package quorumbook.repl.attempt.command;

import java.util.List;
import java.util.Optional;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.ServerSettings;
import quorumbook.labs.cluster.Software;

/**
 * Enables hard quotas, or warns that they are ignored. ZooKeeper enforces them only if a system property is set. Exercises do not set it,
 * since a quota could refuse a check's writes.
 */
public final class HardQuotas {
    private static final String PROPERTY = "zookeeper.enforceQuota";
    public static final ServerSettings ENFORCED = ServerSettings.DEFAULT.withSystemProperty(PROPERTY, true);

    private HardQuotas() {}

    /** A warning if the zkCli command sets a hard quota that this cluster ignores. */
    static Optional<String> warningFor(String command, ClusterSpec cluster) {
        List<String> words = new CommandArguments(command).all();
        boolean isIgnored = words.contains("setquota")
                && (words.contains("-N") || words.contains("-B"))
                && !cluster.settings(Software.ZOOKEEPER).systemProperties().containsKey(PROPERTY);
        return isIgnored
                ? Optional.of("These servers do not enforce hard quotas. Those of /play do.")
                : Optional.empty();
    }
}
