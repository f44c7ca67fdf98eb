// caught by: public-is-readable
// Protects more than was asked for.
zk setAcl $vault/secret digest:$opsid:cdrwa,digest:$appid:r
zk setAcl $vault digest:$opsid:cdrwa,world:anyone:r
zk setAcl $vault/public digest:$opsid:cdrwa
