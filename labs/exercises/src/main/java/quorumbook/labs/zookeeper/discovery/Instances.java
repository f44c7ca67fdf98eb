package quorumbook.labs.zookeeper.discovery;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.zookeeper.CreateMode;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Znodes;

/** The service instances of one case, which the bench's client simulates. An instance's number is the last part of its IP address. */
final class Instances {
    private final Case run;
    private final String path;
    private final int subnet;
    private final Map<String, String> znodesByAddress = new ConcurrentSkipListMap<>();

    Instances(Case run) throws Exception {
        this.run = run;
        this.path = run.freshZnode("servers");
        this.subnet = run.random().nextInt(250);
    }

    String path() {
        return path;
    }

    /** The sorted addresses of the online instances, as a live view. */
    Set<String> online() {
        return znodesByAddress.keySet();
    }

    String address(int instance) {
        return "10.0.%d.%d:8080".formatted(subnet, instance);
    }

    synchronized void start(int instance) throws Exception {
        znodesByAddress.put(
                address(instance),
                Znodes.create(run.bench(), path + "/server-", address(instance), CreateMode.EPHEMERAL_SEQUENTIAL));
    }

    /** Deletes the instance's znode. Does nothing if the instance is offline. */
    synchronized void stop(int instance) throws Exception {
        String znode = znodesByAddress.remove(address(instance));
        if (znode != null) {
            Znodes.delete(run.bench(), znode);
        }
    }

    synchronized void replace(int old, int next) throws Exception {
        stop(old);
        start(next);
    }
}
