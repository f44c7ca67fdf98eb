// caught by: document-is-loaded
// the starter file
