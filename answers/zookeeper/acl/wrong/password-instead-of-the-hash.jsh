// caught by: app-reads-the-secret
// Puts the login into the ACL instead of its digest.
zk setAcl $vault/secret digest:$opsid:cdrwa,digest:app:green:r
zk setAcl $vault digest:$opsid:cdrwa,world:anyone:r
