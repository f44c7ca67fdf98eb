zk setAcl $vault/secret digest:$opsid:cdrwa,digest:$appid:r
zk setAcl $vault digest:$opsid:cdrwa,world:anyone:r
