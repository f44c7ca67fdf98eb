// caught by: price-is-watched
// Tries the watch, and does not set it again.
/predict two-sets 1
/predict child-created none
/predict child-deleted NodeChildrenChanged
zk get -w $shop/price
zk ls -w $shop/orders
zk stat -w $shop/open
zk set $shop/price 11
