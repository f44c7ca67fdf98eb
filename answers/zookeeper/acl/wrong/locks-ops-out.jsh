// caught by: secret-is-protected
// Leaves nobody with the right to change the ACL.
zk setAcl $vault/secret digest:$opsid:rw,digest:$appid:r
zk setAcl $vault digest:$opsid:cdrwa,world:anyone:r
