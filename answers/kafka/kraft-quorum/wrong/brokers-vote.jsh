// caught by: voters-were-found
// Counts the observers as voters.
/predict voters 1 2 101 102 103
/predict create-with-two yes
/predict create-with-one no
/predict write-and-read yes
/predict new-leader no
