// caught by: invalid-records-are-parked
// the starter file
