// caught by: all-five-are-members
// Removes the servers instead of their votes.
zk reconfig -remove 4,5
/predict one-down both
/predict two-down neither
