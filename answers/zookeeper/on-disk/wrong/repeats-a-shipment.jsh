// caught by: earlier-writes-were-kept
// Drops the application's last delete and repeats it, which gives the parent another pZxid.
/predict in-snapshot 3
zkTxnLogToolkit.sh --chop --zxid 0x10 zk1/version-2/log.9
/start zk1
/await
zk delete $orders/order-3
