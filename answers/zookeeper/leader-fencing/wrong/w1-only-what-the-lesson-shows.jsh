// caught by: first-candidate-leads
// the lesson's own lines
