// caught by: reads-were-predicted
// Believes that a read restarts the TTL.
/predict unused-container no
/predict read-often no
/predict with-a-child no
zk create -c $app/jobs
zk create $app/jobs/job-1
zk delete $app/jobs/job-1
zk create -t $ttl $app/token abc
