// caught by: least-used-is-chosen
// the lesson's own lines
