// caught by: created-child-was-predicted
// Expects a data watch to report a new child.
/predict two-sets 1
/predict child-created NodeChildrenChanged
/predict child-deleted NodeChildrenChanged
zk get -w $shop/price
zk ls -w $shop/orders
zk stat -w $shop/open
