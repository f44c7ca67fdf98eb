zk create $root/$stock
zk create $root/$stock/$apples $applecount
zk set $root/$stock "$crates"
zk deleteall $root/$old
