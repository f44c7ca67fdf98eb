zk create $root/$stock
zk craete $root/$stock/$apples $applecount
zk create /shop-a3fb/stock-6c01/apples-3160 4803
zk.create(given("root") + "/stock-6c01/pears-1ec2", "6693".getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)
zk set $root/$stock "$crates"
zk deleteall $root/$old
String utf8(byte[] data) { return data == null ? "" : new String(data, StandardCharsets.UTF_8); }
