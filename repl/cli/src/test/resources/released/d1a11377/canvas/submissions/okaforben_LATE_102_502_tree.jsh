// zookeeper/tree, answered for draw 4286
// /answer opened: no
zk ls -R $root
zk create $root/$stock empty
zk create $root/$stock/$pears $pearcount
zk create $root/$stock/$apples $applecount
zk deleteall $root/$old
zk set $root/$stock "$crates"
