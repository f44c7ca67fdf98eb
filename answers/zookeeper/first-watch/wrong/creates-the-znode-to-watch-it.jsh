// caught by: znodes-are-in-place
// Creates the znode so that get -w works.
/predict two-sets 1
/predict child-created none
/predict child-deleted NodeChildrenChanged
zk get -w $shop/price
zk ls -w $shop/orders
zk create $shop/open
zk get -w $shop/open
