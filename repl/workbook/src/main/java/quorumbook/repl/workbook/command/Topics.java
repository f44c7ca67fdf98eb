package quorumbook.repl.workbook.command;

import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import quorumbook.labs.Attempt;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.repl.attempt.AttemptSession;

/** Lists the cluster's topics for tab completion. */
final class Topics {
    private static final long TIMEOUT_MILLIS = 400;

    private Topics() {}

    /** The sorted names; empty if the brokers do not respond within 0.4 s. */
    static List<String> of(AttemptSession session) {
        return session.attemptIfReady()
                .filter(attempt -> !attempt.cluster().bootstrapServers().isEmpty())
                .map(Topics::of)
                .orElse(List.of());
    }

    private static List<String> of(Attempt attempt) {
        try {
            return attempt.bench().admin().listTopics().names().get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS).stream()
                    .sorted()
                    .toList();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        } catch (ClusterException | ExecutionException | TimeoutException e) {
            return List.of();
        }
    }
}
