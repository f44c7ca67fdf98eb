// caught by: workers-share-a-partition
// the lesson's own lines
