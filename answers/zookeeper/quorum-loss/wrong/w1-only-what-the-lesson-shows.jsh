// caught by: append-works
/predict tolerated 1
/predict reads no

// the lesson's own lines
