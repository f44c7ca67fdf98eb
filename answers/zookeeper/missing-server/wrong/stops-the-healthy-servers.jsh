// caught by: quorum-was-kept
// Stops the whole ensemble for the repair.
// cause: wrong-id
/stop zk1 zk2
