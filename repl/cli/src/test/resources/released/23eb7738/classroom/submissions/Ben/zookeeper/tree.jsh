// zookeeper/tree, answered for draw 1742726070
// /answer opened: no
zk create $root/$stock "$crates"
zk create $root/$stock/$apples $applecount
zk create $root/$stock/$pears $pearcount
zk deleteall $root/$old
