import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
zk.addAuthInfo("digest", "ops:blue".getBytes());
ACL owner = new ACL(ZooDefs.Perms.ALL, ZooDefs.Ids.AUTH_IDS);
ACL app = new ACL(ZooDefs.Perms.READ, new Id("digest", DigestAuthenticationProvider.generateDigest("app:green")));
zk.setACL(given("vault"), Arrays.asList(owner, new ACL(ZooDefs.Perms.READ, ZooDefs.Ids.ANYONE_ID_UNSAFE)), -1);
zk.setACL(given("vault") + "/secret", Arrays.asList(owner, app), -1);
