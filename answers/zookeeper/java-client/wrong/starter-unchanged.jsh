// caught by: put-creates
// the starter file
