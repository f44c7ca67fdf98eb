// caught by: first-candidate-leads
// the starter file
