// caught by: opening-is-watched
// get -w sets no watch on a missing znode.
/predict two-sets 1
/predict child-created none
/predict child-deleted NodeChildrenChanged
zk get -w $shop/price
zk ls -w $shop/orders
zk get -w $shop/open
