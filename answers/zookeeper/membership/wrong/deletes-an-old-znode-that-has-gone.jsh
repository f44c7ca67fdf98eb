// caught by: rejoins-after-expiry
// Fails if the old session ends between exists and delete.
// the model answer
void awaitOldZnodeGone() throws Exception {
    if (memberClient.exists(memberPath, false) != null) {
        memberClient.delete(memberPath, -1);
    }
}
