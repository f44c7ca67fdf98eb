// caught by: least-used-is-chosen
// the starter file
