// caught by: server-deleted-jobs
// Waits for an unused container to go.
/predict unused-container no
/predict read-often yes
/predict with-a-child no
zk create -c $app/jobs
zk create -t $ttl $app/token abc
