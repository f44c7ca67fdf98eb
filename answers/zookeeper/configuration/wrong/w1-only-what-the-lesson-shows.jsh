// caught by: changes-reach-all-workers
// the lesson's own lines
