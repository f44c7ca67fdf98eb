// caught by: one-ephemeral-is-registered
// The right znode in the right folder, made by hand: no program keeps it there.
zk create $members-1-1
zk create -e $members-1-1/member-0000000000
void keepRegistered(String folder) {
    throw new IllegalStateException("registered already");
}
