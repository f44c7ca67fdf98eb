// One IDE class with a package line and the four methods as public static members; recursive watch.
package com.example.cluster;

import java.util.*;
import java.util.concurrent.*;
import java.util.logging.Logger;
import org.apache.zookeeper.*;

public class Membership {
    private static final Logger LOG = Logger.getLogger(Membership.class.getName());
    private static volatile ZooKeeper client;
    private static volatile String path, status;

    public static void join(String group, String name) throws Exception {
        path = group + "/" + name;
        status = "starting";
        connect();
    }

    private static synchronized void connect() throws Exception {
        client = new ZooKeeper(connectString(), 10_000, e -> {
            if (e.getState() == Watcher.Event.KeeperState.Expired) {
                try { connect(); } catch (Exception x) { LOG.severe("cannot rejoin: " + x); }
            }
        });
        // Only this member uses the name, so a znode there is from its old session.
        try { client.delete(path, -1); }
        catch (KeeperException.NoNodeException e) { LOG.fine("no old znode"); }
        client.create(path, status.getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        LOG.info("joined as " + path);
    }

    public static synchronized void setStatus(String s) throws Exception {
        status = s;
        client.setData(path, s.getBytes(), -1);
    }

    public static void leave() throws Exception { client.close(); }

    public static void watchGroup(String group) throws Exception {
        BlockingQueue<WatchedEvent> events = new LinkedBlockingQueue<>();
        ZooKeeper own = new ZooKeeper(connectString(), 10_000, events::add);
        own.addWatch(group, AddWatchMode.PERSISTENT_RECURSIVE);
        while (true) {
            TreeMap<String, String> members = new TreeMap<>();
            for (String c : own.getChildren(group, false)) {
                try { members.put(c, new String(own.getData(group + "/" + c, false, null))); }
                catch (KeeperException.NoNodeException e) { LOG.fine(c + " left"); }
            }
            report("members", members);
            events.take();
        }
    }
}
