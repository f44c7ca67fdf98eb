// caught by: price-is-watched
// the lesson's own lines
