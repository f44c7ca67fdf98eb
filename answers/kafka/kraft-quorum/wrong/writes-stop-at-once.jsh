// caught by: outage-was-predicted
// Believes that every write goes through the controller.
/predict voters 101 102 103
/predict create-with-two yes
/predict create-with-one no
/predict write-and-read no
/predict new-leader no
