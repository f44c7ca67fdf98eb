// caught by: the-next-one-follows
// Waits forever if the predecessor is deleted between getChildren and exists.
// Published: https://github.com/apache/helix/pull/44
// the model answer

void await(String lock, String mine) throws Exception {
    while (true) {
        List<String> queue = queue(lock);
        int place = queue.indexOf(mine);
        if (place == 0) return;
        CountDownLatch gone = new CountDownLatch(1);
        String before = lock + "/" + queue.get(place - 1);
        if (again(() -> zk.exists(before, event -> gone.countDown())) == null) {
            System.out.println("not found: " + before);
        }
        gone.await();
    }
}
