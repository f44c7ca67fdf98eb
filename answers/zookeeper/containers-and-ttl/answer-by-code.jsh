/predict unused-container no
/predict read-often yes
/predict with-a-child no
String jobs = given("app") + "/jobs";
// A first try with the wrong kind.
zk.create(jobs, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
zk.delete(jobs, -1);
zk.multi(List.of(
        Op.create(jobs, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.CONTAINER),
        Op.create(jobs + "/job-1", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)));
zk.delete(jobs + "/job-1", -1);
zk.create(given("app") + "/token", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, new Stat(),
        Long.parseLong(given("ttl")));
try {
    // This transaction fails, so it deletes nothing.
    zk.multi(List.of(
            Op.delete(given("app") + "/token", -1),
            Op.check(given("app"), 99)));
} catch (KeeperException e) {
    System.out.println(e.code());
}
