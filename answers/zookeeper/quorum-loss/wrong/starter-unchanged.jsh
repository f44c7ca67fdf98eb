// caught by: append-waits-for-a-majority
/predict tolerated 1
/predict reads no

// the starter file
