// zookeeper/first-watch, answered for draw 4101
// /answer opened: no
/predict two-sets 1
/predict child-created none
/predict child-deleted NodeChildrenChanged
zk ls -w $shop/orders
zk get -w $shop/price
zk stat -w $shop/open
