// zookeeper/sync
//
// Write `String readLatest(String path)`. The method may declare
// exceptions.
//
// • It returns the znode's data as UTF-8 text, or `null` if the znode
//   does not exist. If the znode has no data (`getData` returns an
//   empty array or `null`), the method returns the empty string.
// • The result reflects every create, update and delete that was
//   confirmed to any client before the call began. For example, once
//   another client's `delete` has succeeded, the method must not
//   return the deleted data.
// • If the znode is deleted during the call, the method may return
//   either the znode's last data or `null`.
// • The method must not write to ZooKeeper.
//
// Your client is connected to a follower that can lag behind the
// leader for any length of time. You may assume that the leader does
// not change.
//
// /task shows this task with your values and your last result.
// --------------------------------------------------------------------

// Returns the znode's data, or null if it does not exist. It sees
// every write that was confirmed before the call.
String readLatest(String path) throws Exception { zk.sync(path); try { return utf8(fetch(path)); } catch (KeeperException.NoNodeException e) { return null; } }

byte[] fetch(String path) throws Exception { return zk.getData(path, false, null); }
