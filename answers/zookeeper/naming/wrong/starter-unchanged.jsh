// caught by: register-and-lookup-work
// the starter file
