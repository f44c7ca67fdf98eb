// caught by: cache-follows-the-tree
// the starter file
