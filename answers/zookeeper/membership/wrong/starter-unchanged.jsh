// caught by: members-are-listed
// the starter file
