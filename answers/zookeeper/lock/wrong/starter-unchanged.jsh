// caught by: each-copy-queues
// the starter file
