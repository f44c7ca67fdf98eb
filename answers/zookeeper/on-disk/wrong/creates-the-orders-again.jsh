// caught by: accident-was-undone
// The names and values are right, but the versions and zxids are new.
/predict in-snapshot 3
/start zk1
/await
zk create $orders
zk create $orders/order-4 new
zk create $orders/order-5 new
zk create $orders/order-6 new
zk create $orders/order-7 new
zk create $orders/order-8 paid
