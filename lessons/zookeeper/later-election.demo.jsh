// zk1, zk3 and zk5 elect zk5, and zk4 joins them. After one write, all four running servers have the same last zxid.
/start zk1 zk3 zk5
/await
/start zk4
/await
zk create /demo 1
/await
// zk4 stops and misses the next write. The other three are still a majority, and their zxids advance.
/stop zk4
/await
zk set /demo 2
/await
// The leader is killed. zk1 and zk3 look for a new one, but two of five servers cannot elect anyone.
/kill zk5
/await
// zk4 returns and completes a majority. It has the highest id but lacks the last write, so zk3 wins, and zk4 copies that write from it.
/start zk4
/await
