// caught by: app-reads-the-secret
// Changes the value while testing.
zk set $vault/secret test
zk setAcl $vault/secret digest:$opsid:cdrwa,digest:$appid:r
zk setAcl $vault digest:$opsid:cdrwa,world:anyone:r
