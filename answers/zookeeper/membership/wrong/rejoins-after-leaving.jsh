// caught by: leaving-is-seen
// leave deletes the znode, but the next expiry makes the member join again.
// the model answer
void leave() throws Exception {
    synchronized (memberLock) {
        memberClient.delete(memberPath, -1);
    }
}
