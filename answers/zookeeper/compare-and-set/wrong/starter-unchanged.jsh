// caught by: increment-comes-back
// the starter file
