// zookeeper/tree
// /answer opened: no
zk create $root/$stock
zk set $root/$stock "$crates"
zk create $root/$stock/$apples $applecount
zk create $root/$stock/$pears $pearcount
