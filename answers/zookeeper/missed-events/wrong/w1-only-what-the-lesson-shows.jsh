// caught by: mirror-follows-changes
// the lesson's own lines
