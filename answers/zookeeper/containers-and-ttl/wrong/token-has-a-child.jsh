// caught by: server-deleted-token
// A child keeps the TTL znode alive.
/predict unused-container no
/predict read-often yes
/predict with-a-child no
zk create -c $app/jobs
zk create $app/jobs/job-1
zk delete $app/jobs/job-1
String token = given("app") + "/token";
zk.multi(List.of(
        Op.create(token, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, Long.parseLong(given("ttl"))),
        Op.create(token + "/owner", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)));
