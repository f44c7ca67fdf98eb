// caught by: changes-reach-all-workers
// the starter file
