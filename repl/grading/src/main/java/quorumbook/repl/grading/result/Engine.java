package quorumbook.repl.grading.result;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Optional;

/**
 * The versions and the environment with which a result was judged.
 *
 * @param version of Quorumbook
 * @param zookeeper version of the ZooKeeper servers
 * @param kafka version of the brokers with KRaft
 * @param kafkaOnZooKeeper version of the brokers in ZooKeeper mode
 * @param runtime how the servers ran: {@code processes} or {@code containers}
 * @param sandbox what confined the learner's code: {@code container}, {@code chroot} or {@code none}
 * @param java the version of the JVM that judged
 * @param course the digest of the course that {@code --course} named
 */
public record Engine(
        String version,
        String zookeeper,
        String kafka,
        String kafkaOnZooKeeper,
        String runtime,
        String sandbox,
        String java,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> course) {

    /** A value of {@link #sandbox}. */
    public static final String CONTAINER = "container";

    /** A value of {@link #sandbox}. */
    public static final String CHROOT = "chroot";

    /** A value of {@link #sandbox}. */
    public static final String NO_SANDBOX = "none";

    /** For the built-in course. */
    public Engine(
            String version,
            String zookeeper,
            String kafka,
            String kafkaOnZooKeeper,
            String runtime,
            String sandbox,
            String java) {
        this(version, zookeeper, kafka, kafkaOnZooKeeper, runtime, sandbox, java, Optional.empty());
    }
}
