// caught by: first-value-is-reported
// the starter file
