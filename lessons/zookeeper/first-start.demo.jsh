// Of five new servers, zk4 and zk1 have started. Both are looking for a leader, but a majority takes three votes.
/start zk4
/await
/start zk1
/await
// zk2 starts. The three servers exchange their votes and agree on zk4, which has the highest id among them.
/start zk2
/await
// zk5 has the highest id, but it starts after the election. The others tell it who the leader is, and it follows zk4.
/start zk5
/await
