// caught by: document-is-loaded
// the lesson's own lines
