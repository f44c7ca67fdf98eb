// zookeeper/on-disk, answered for draw 4711
// Chops too little at first, and corrects that before the start.
bin/zkTxnLogToolkit.sh -c zk1/version-2/log.9 -z 0x13
bin/zkTxnLogToolkit.sh -c zk1/version-2/log.9 -z 17
zkServer.sh start
/await
zk ls $orders
/predict in-snapshot 3
