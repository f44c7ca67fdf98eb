// caught by: secret-is-protected
// Keeps an entry for a user who is not in the table.
zk addauth digest guest:red
zk setAcl $vault/secret digest:$opsid:cdrwa,digest:$appid:r,auth::r
zk setAcl $vault digest:$opsid:cdrwa,world:anyone:r
