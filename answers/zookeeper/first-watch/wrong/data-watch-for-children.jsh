// caught by: orders-are-watched
// A data watch does not fire for a new child.
/predict two-sets 1
/predict child-created none
/predict child-deleted NodeChildrenChanged
zk get -w $shop/price
zk get -w $shop/orders
zk stat -w $shop/open
