// caught by: jobs-is-a-container
// Forgets -c.
/predict unused-container no
/predict read-often yes
/predict with-a-child no
zk create $app/jobs
zk create $app/jobs/job-1
zk delete $app/jobs/job-1
zk create -t $ttl $app/token abc
