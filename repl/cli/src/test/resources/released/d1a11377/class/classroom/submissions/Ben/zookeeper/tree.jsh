// zookeeper/tree, answered for draw 1506023167
// /answer opened: no
zk create $root/$stock
zk create $root/$stock/$apples $applecount
zk create $root/$stock/$pears $pearcount
zk set $root/$stock "$crates"
zk deleteall $root/$old
// /check: passed
