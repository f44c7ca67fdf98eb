// caught by: jobs-is-a-container
// the lesson's own lines
