package quorumbook.repl.grading.queue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.kafka.common.TopicPartition;

/**
 * The jobs topic and the results topic of one run of {@code grade --queue}. The topic names contain all that a worker needs to choose a
 * run, so a worker finds the runs by listing the topics.
 *
 * @param folder identifies the output folder, so that a resumed run finds the topics of a run that was killed
 * @param started in milliseconds since the epoch
 */
public record RunTopics(GraderVersion version, String folder, long started) {
    public static final String GROUP = "quorumbook-workers";
    public static final String JOBS_PREFIX = "quorumbook-jobs-";
    public static final String RESULTS_PREFIX = "quorumbook-results-";

    private static final int FOLDER_LENGTH = 10;
    private static final Pattern NAME = Pattern.compile(
            "(.+)-([0-9a-f]{" + GraderVersion.DIGEST_LENGTH + "})-([0-9a-f]{" + FOLDER_LENGTH + "})-([1-9]\\d{0,17})");

    /** The value of {@link #folder} for an output folder on that machine. */
    public static String folderId(String host, Path out) throws IOException {
        return DigestUtils.sha256Hex(host + "\n" + out.toRealPath()).substring(0, FOLDER_LENGTH);
    }

    /** Empty if the name is not that of a Quorumbook topic with that prefix. */
    static Optional<RunTopics> parse(String topic, String prefix) {
        return Optional.of(topic)
                .filter(name -> name.startsWith(prefix))
                .map(name -> NAME.matcher(name.substring(prefix.length())))
                .filter(Matcher::matches)
                .map(name -> new RunTopics(
                        new GraderVersion(name.group(1), name.group(2)), name.group(3), Long.parseLong(name.group(4))));
    }

    /** The only partition for jobs. With several, the share group would divide the workers among them and leave some idle. */
    public TopicPartition jobs() {
        return new TopicPartition(JOBS_PREFIX + suffix(), 0);
    }

    public TopicPartition results() {
        return new TopicPartition(RESULTS_PREFIX + suffix(), 0);
    }

    private String suffix() {
        return String.join("-", version.program(), version.course(), folder, Long.toString(started));
    }
}
