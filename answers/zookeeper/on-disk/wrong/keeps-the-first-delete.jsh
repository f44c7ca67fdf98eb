// caught by: accident-was-undone
// Takes --zxid for the first transaction to drop.
/predict in-snapshot 3
zkTxnLogToolkit.sh --chop --zxid 0x12 zk1/version-2/log.9
/start zk1
