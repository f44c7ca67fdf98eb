// zookeeper/tree, answered for draw 98561386
// /answer opened: no
// failed at the prompt
zk create $root/$stock/$apples $applecount
zk create $root/$stock
zk create $root/$stock/$apples $applecount
zk set $root/$stock "$crates"
zk deleteall $root/$old
/await deleted $root/$old
int n = 1
Thread.sleep(600_000) // Ctrl-C // stopped after 4 s
// /check: failed tree-has-its-znodes; passed root-was-kept old-branch-is-gone
