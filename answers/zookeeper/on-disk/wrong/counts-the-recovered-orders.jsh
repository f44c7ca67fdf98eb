// caught by: snapshot-was-read
// Expects the snapshot to have the latest state.
zkTxnLogToolkit.sh --chop --zxid 0x11 zk1/version-2/log.9
/start zk1
/predict in-snapshot 5
