// caught by: members-were-replaced
// Takes a server that follows the leader for a member.
/start zk4 zk5
/await
/stop zk1 zk2
/await
