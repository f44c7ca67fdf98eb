// zookeeper/tree, answered for draw 1656246412
// /answer opened: no
zk create $root/$stock
zk set $root/$stock "$crates"
zk create $root/$stock/$apples $applecount
zk create $root/$stock/$pears $pearcount
zk deleteall $root/$old
// /check: passed
