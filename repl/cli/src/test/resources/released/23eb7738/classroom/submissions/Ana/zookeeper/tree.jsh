// zookeeper/tree, answered for draw 332399681
// /answer opened: no
zk create $root/$stock
zk craete $root/$stock/$apples $applecount
zk create ${root}/${stock}/${apples} ${applecount}
zk.create(given("root") + ("/" + given("stock") + "/" + given("pears")), given("pearcount").getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)
zk set $root/$stock "$crates"
zk deleteall $root/$old
