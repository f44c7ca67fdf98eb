package quorumbook.labs.zookeeper.acl;

import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.history.Znode;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.workload.TreeWalk;

/** Finds a client's ZooKeeper permissions by sending requests. Every write is built to fail after the server has checked the ACL. */
final class AccessProbe {
    private static final int WRONG_VERSION = Integer.MAX_VALUE;

    private AccessProbe() {}

    /** The permissions that the client has on an existing znode, as a subset of "cdrwa": create, delete, read, write and admin. */
    static String rights(ZooKeeper client, String path) throws Exception {
        String child = path + "/access-probe";
        return letterIfPermitted("c", () -> createAndRollBack(client, child))
                + letterIfPermitted("d", () -> client.delete(child, WRONG_VERSION))
                + letterIfPermitted("r", () -> client.getData(path, false, null))
                + letterIfPermitted("w", () -> client.setData(path, new byte[0], WRONG_VERSION))
                + letterIfPermitted("a", () -> client.setACL(path, ZooDefs.Ids.OPEN_ACL_UNSAFE, WRONG_VERSION));
    }

    /** Reads the znode's data; empty if the znode is missing, or the client may not read it. */
    static Optional<String> read(ZooKeeper client, String path) throws KeeperException, InterruptedException {
        try {
            return TreeWalk.read(client, path).map(Znode::data);
        } catch (KeeperException.NoAuthException e) {
            return Optional.empty();
        }
    }

    /** The ids in the ACL, except {@code knownIds}, that have more than the {@code allowed} bits. The trial lacks passwords to test them. */
    static List<String> unknownIdsWithExtraRights(ZooKeeper owner, String path, List<String> knownIds, int allowed)
            throws KeeperException, InterruptedException {
        try {
            return owner.getACL(path, null).stream()
                    .filter(entry -> (entry.getPerms() & ~allowed) != 0)
                    .map(entry ->
                            entry.getId().getScheme() + ":" + entry.getId().getId())
                    .filter(id -> !knownIds.contains(id))
                    .toList();
        } catch (KeeperException.NoAuthException | KeeperException.NoNodeException e) {
            // The probe of the owner's own rights shows that the znode is missing, or that the owner lacks permissions.
            return List.of();
        }
    }

    static boolean exists(ZooKeeper client, String path) throws KeeperException, InterruptedException {
        try {
            return client.exists(path, false) != null;
        } catch (KeeperException.NoAuthException e) {
            return true;
        }
    }

    private static void createAndRollBack(ZooKeeper client, String path) throws KeeperException, InterruptedException {
        client.multi(List.of(
                Op.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                Op.check(path, WRONG_VERSION)));
    }

    private static String letterIfPermitted(String letter, Trial.Action request) throws Exception {
        try {
            request.run();
            return letter;
        } catch (KeeperException.NoAuthException e) {
            return "";
        } catch (KeeperException.BadVersionException
                | KeeperException.NoNodeException
                | KeeperException.NodeExistsException
                | KeeperException.NoChildrenForEphemeralsException e) {
            return letter;
        }
    }
}
