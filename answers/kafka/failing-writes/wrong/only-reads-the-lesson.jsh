// caught by: writes-succeed
// the lesson's own lines
// cause: size-limit
