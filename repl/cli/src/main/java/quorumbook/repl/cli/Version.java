package quorumbook.repl.cli;

import java.util.Optional;
import picocli.CommandLine.IVersionProvider;
import quorumbook.labs.cluster.config.Versions;

/** Provides the output of {@code --version}: the versions of Quorumbook and of its servers. */
final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
        Versions versions = Versions.built();
        return new String[] {
            "Quorumbook " + ofQuorumbook(),
            "ZooKeeper " + versions.zookeeper() + ", Kafka " + versions.kafka() + ", and Kafka "
                    + versions.kafkaOnZooKeeper() + " on ZooKeeper"
        };
    }

    static String ofQuorumbook() {
        return Optional.ofNullable(Version.class.getPackage().getImplementationVersion())
                .orElse("(unpackaged)");
    }
}
