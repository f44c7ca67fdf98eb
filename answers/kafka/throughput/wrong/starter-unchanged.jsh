// caught by: latency-is-low
// Keeps the defaults.
// the starter file
