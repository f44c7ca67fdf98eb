// caught by: unused-container-was-predicted
// Believes that every empty container is deleted.
/predict unused-container yes
/predict read-often yes
/predict with-a-child no
zk create -c $app/jobs
zk create $app/jobs/job-1
zk delete $app/jobs/job-1
zk create -t $ttl $app/token abc
