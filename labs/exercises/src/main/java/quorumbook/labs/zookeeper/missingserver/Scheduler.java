package quorumbook.labs.zookeeper.missingserver;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.Bench;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.kit.Application;
import quorumbook.labs.kit.ApplicationLog;

/** The simulated application of {@link MissingServer}. It lists its job znodes repeatedly, which works while the ensemble has a quorum. */
final class Scheduler implements Application.Client {
    private final Bench bench;
    private Optional<ZooKeeper> client = Optional.empty();

    Scheduler(Bench bench) {
        this.bench = bench;
    }

    @Override
    public void round(ApplicationLog log) throws IOException, KeeperException, InterruptedException {
        if (client.isEmpty()) {
            client = Optional.of(new ZooKeeper(bench.cluster().connectString(), 10_000, event -> {}));
        }
        ZooKeeper zooKeeper = client.get();
        // Wait for a connection, because a request fails if the client happens to try the stopped server first.
        if (!Eventually.holds(Duration.ofSeconds(4), () -> zooKeeper.getState().isConnected())) {
            disconnect();
            throw new KeeperException.ConnectionLossException();
        }
        String jobs = bench.given().value("jobs");
        log.info("Found " + zooKeeper.getChildren(jobs, false).size() + " jobs in " + jobs);
    }

    @Override
    public void disconnect() throws InterruptedException {
        if (client.isPresent()) {
            client.get().close();
        }
        client = Optional.empty();
    }
}
