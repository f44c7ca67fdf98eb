// caught by: single-copy-is-rejected
// Gives two wrong answers, and leaves the topic as it is.
/predict slow-follower immediate
/predict acks-1 no
