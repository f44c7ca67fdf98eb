// caught by: child-was-predicted
// Believes that a TTL znode expires with its children.
/predict unused-container no
/predict read-often yes
/predict with-a-child yes
zk create -c $app/jobs
zk create $app/jobs/job-1
zk delete $app/jobs/job-1
zk create -t $ttl $app/token abc
