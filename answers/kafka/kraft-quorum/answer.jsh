// Only controllers vote. Without a majority of them the metadata cannot change, and brokers go on with their copy.
/predict voters 101 102 103
/predict create-with-two yes
/predict create-with-one no
/predict write-and-read yes
/predict new-leader no
