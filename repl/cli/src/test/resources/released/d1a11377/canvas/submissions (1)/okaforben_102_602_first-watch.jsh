// zookeeper/first-watch, answered for draw 4212
// /answer opened: no
/predict two-sets 1
/predict child-created none
/predict child-deleted NodeChildrenChanged
zk get -w $shop/price
zk get -w $shop/orders
zk stat -w $shop/open
