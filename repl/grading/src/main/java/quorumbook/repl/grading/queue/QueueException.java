package quorumbook.repl.grading.queue;

import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupMaxSizeReachedException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import quorumbook.labs.cluster.ClusterException;

/** A permanent failure of the queue, which a retry cannot fix. The message says what to do. */
public final class QueueException extends ClusterException {
    private static final long serialVersionUID = 1L;
    private static final String COPY_AGAIN_ADVICE = " For an embedded broker, copy its worker.properties again.";

    public QueueException(String message) {
        super(message);
    }

    public QueueException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Throws a {@link QueueException} with advice if the failure is permanent. Returns if it may be temporary, such as a timeout. */
    public static void throwIfPermanent(KafkaException failure, String bootstrap) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            Optional<String> advice = advice(cause);
            if (advice.isPresent()) {
                throw new QueueException(
                        "Cannot use the queue at %s (%s). %s".formatted(bootstrap, reason(cause), advice.get()),
                        failure);
            }
        }
    }

    private static Optional<String> advice(Throwable failure) {
        if (failure instanceof SslAuthenticationException) {
            return Optional.of("Check the ssl settings in the file of --command-config." + COPY_AGAIN_ADVICE);
        }
        if (failure instanceof AuthenticationException) {
            return Optional.of("Check the credentials in the file of --command-config." + COPY_AGAIN_ADVICE);
        }
        if (failure instanceof AuthorizationException || failure instanceof PolicyViolationException) {
            return Optional.of(
                    "Ask the cluster's administrator for the permissions that docs/teaching/queue.md lists.");
        }
        if (failure instanceof GroupMaxSizeReachedException) {
            return Optional.of("Use fewer jobs, or raise the brokers' group.share.max.size.");
        }
        return failure instanceof UnsupportedVersionException
                ? Optional.of(QueueAdmin.NEEDS_SHARE_GROUPS)
                : Optional.empty();
    }

    /** The message of the root cause, without its final period. Kafka's outer messages only say that something failed. */
    public static String reason(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause != null && cause.getMessage() != null
                ? reason(cause)
                : Objects.requireNonNullElse(failure.getMessage(), failure.toString())
                        .strip()
                        .replaceFirst("\\.$", "");
    }
}
