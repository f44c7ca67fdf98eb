// zookeeper/tree, answered for draw 4175
// /answer opened: no
zk deleteall $root/$old
zk create $root/$stock
zk set $root/$stock "$crates"
zk create $root/$stock/$apples $applecount
zk create $root/$stock/$pears $pearcount
