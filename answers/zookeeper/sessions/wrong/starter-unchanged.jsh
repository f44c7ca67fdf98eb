// caught by: one-ephemeral-is-registered
// the starter file
