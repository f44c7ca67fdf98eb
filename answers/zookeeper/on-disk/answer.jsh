// zookeeper/on-disk, answered for draw 4711
// Your numbers differ. Count the orders in the newest snapshot, and chop the newest log at the
// transaction before the first delete of the session that deleted the parent.
/predict in-snapshot 3
zkTxnLogToolkit.sh --chop --zxid 0x11 zk1/version-2/log.9
/start zk1
