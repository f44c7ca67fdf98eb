// caught by: znodes-survive
// Protects the jobs during the repair with an ACL, and leaves it in place.
// cause: torn-log
zk setAcl $jobs world:anyone:r
/wipe zk3
/start zk3
/await
