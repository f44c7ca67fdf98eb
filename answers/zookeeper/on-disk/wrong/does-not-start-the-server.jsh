// caught by: accident-was-undone
// Chops the log at the right transaction, but does not start zk1.
/predict in-snapshot 3
zkTxnLogToolkit.sh --chop --zxid 0x11 zk1/version-2/log.9
