// caught by: secret-is-protected
// Leaves the secret readable for anyone.
zk setAcl $vault/secret digest:$opsid:cdrwa,digest:$appid:r,world:anyone:r
zk setAcl $vault digest:$opsid:cdrwa,world:anyone:r
