// caught by: secret-is-protected
// the lesson's own lines
