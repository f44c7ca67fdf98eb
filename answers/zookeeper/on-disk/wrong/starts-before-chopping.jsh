// caught by: accident-was-undone
// The first start writes a snapshot without the orders.
/predict in-snapshot 3
/start zk1
/await
/stop zk1
zkTxnLogToolkit.sh --chop --zxid 0x11 zk1/version-2/log.9
/start zk1
