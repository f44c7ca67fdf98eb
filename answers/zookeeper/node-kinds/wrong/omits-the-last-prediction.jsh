// caught by: four-kinds-at-once
// Takes every step, but does not answer the last question.
/predict after-delete $created
zk create -s $parent/job-
zk create $parent/notes
/predict after-plain $created+2
zk create -s -e $parent/job-
zk create -e $parent/here
zk close
