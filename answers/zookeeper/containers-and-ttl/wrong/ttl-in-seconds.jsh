// caught by: token-has-its-ttl
// Gives the TTL in seconds.
/predict unused-container no
/predict read-often yes
/predict with-a-child no
zk create -c $app/jobs
zk create $app/jobs/job-1
zk delete $app/jobs/job-1
zk create -t 2 $app/token abc
