// caught by: workers-share-a-partition
// the starter file
