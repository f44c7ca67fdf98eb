// caught by: secret-is-protected
// Believes that a child inherits the ACL of its parent.
zk setAcl $vault digest:$opsid:cdrwa,world:anyone:r
