// Asks the quorum for its voters.
var voters = admin.describeMetadataQuorum().quorumInfo().get().voters().stream().map(voter -> voter.replicaId()).toList();
/predict voters $voters
/predict create-with-two yes
/predict create-with-one no
/predict write-and-read yes
/predict new-leader no
