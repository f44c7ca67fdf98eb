// caught by: mirror-follows-changes
/predict set-twice 1
/predict came-and-went 0
/predict child-came-and-went 1

// the starter file
