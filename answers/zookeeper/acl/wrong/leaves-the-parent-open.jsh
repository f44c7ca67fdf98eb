// caught by: secret-cannot-be-deleted
// Believes that the ACL of a znode controls its deletion.
zk setAcl $vault/secret digest:$opsid:cdrwa,digest:$appid:r
