// caught by: cache-follows-the-tree
// the lesson's own lines
