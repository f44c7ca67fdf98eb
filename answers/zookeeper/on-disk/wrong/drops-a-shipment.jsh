// caught by: earlier-writes-were-kept
// Drops all deletes at the end, although the first is the application's.
/predict in-snapshot 3
zkTxnLogToolkit.sh --chop --zxid 0x10 zk1/version-2/log.9
/start zk1
