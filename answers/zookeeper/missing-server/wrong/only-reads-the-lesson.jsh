// caught by: three-servers-vote
// the lesson's own lines
// cause: torn-log
