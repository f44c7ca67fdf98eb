// caught by: failover-was-predicted
// Believes that changes wait for the dead controller.
/predict voters 101 102 103
/predict create-with-two no
/predict create-with-one no
/predict write-and-read yes
/predict new-leader no
