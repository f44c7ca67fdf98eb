// caught by: deleted-child-was-predicted
// Expects the event that a watch on the child would get.
/predict two-sets 1
/predict child-created none
/predict child-deleted NodeDeleted
zk get -w $shop/price
zk ls -w $shop/orders
zk stat -w $shop/open
