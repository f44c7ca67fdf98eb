zk addauth digest ops:blue
zk setAcl $vault/secret digest:$opsid:cdrwa,digest:$appid:r
zk setAcl $vault world:anyone:r,digest:$opsid:cdrwa
zk getAcl $vault
zk getAcl $vault/secret
zk get $vault/public
