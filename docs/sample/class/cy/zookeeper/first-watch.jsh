// zookeeper/first-watch, answered for draw 4323
// /answer opened: no
/predict two-sets 1
/predict child-created none
/predict child-deleted NodeChildrenChanged
zk stat -w $shop/open
zk get -w $shop/orders
zk get -w $shop/price
