// caught by: members-are-listed
// the lesson's own lines
