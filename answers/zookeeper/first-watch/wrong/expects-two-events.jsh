// caught by: two-sets-were-predicted
// Expects an event for each change.
/predict two-sets 2
/predict child-created none
/predict child-deleted NodeChildrenChanged
zk get -w $shop/price
zk ls -w $shop/orders
zk stat -w $shop/open
