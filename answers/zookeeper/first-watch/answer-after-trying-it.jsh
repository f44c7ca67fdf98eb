/predict two-sets 2
zk stat -w $shop/price
zk set $shop/price 11
zk set $shop/price 12
/predict two-sets 1
/predict child-created None
/predict child-deleted nodechildrenchanged
zk create $shop/orders/first
zk stat -w $shop/price
// Watches of the Java client count too.
zk.getChildren(given("shop") + "/orders", true);
// A child watch on the parent also fires when open is created.
zk ls -w $shop
