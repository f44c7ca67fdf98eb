/predict two-sets 1
/predict child-created none
/predict child-deleted NodeChildrenChanged
zk get -w $shop/price
zk ls -w $shop/orders
// This reports that the znode does not exist, and sets the watch all the same.
zk stat -w $shop/open
