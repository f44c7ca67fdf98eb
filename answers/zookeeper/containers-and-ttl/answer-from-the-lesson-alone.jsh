/predict unused-container no
/predict read-often yes
/predict with-a-child no
zk create -t $ttl $app/token abc
zk create -c $app/jobs
zk create $app/jobs/job1 x
zk delete $app/jobs/job1
zk ls $app
