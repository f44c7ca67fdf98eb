// caught by: server-deleted-jobs
// Does the deletion that the server should do.
/predict unused-container no
/predict read-often yes
/predict with-a-child no
zk create -c $app/jobs
zk delete $app/jobs
zk create -t $ttl $app/token abc
