// caught by: register-and-lookup-work
// the lesson's own lines
