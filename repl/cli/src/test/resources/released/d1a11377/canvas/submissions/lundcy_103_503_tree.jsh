// zookeeper/tree, answered for draw 4397
// /answer opened: no
zk create $root/$stock
zk create $root/$stock/$apples $applecount
zk deleteall $root/$old
zk set $root/$stock "$crates"
