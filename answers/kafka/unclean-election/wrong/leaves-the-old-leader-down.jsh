// caught by: recovery-is-complete
// Holds the right election, but does not start kafka1 afterwards.
/predict lost 6
/predict restored no
kafka-leader-election --election-type unclean --topic $clicks --partition 0
