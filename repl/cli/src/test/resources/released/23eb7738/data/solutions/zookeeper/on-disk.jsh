// zookeeper/on-disk, answered for draw 1215891546
// /answer opened: no
/predict in-snapshot 7
zkTxnLogToolkit.sh --chop --zxid 0x14 zk1/version-2/log.d
/await
/start zk1
/await
