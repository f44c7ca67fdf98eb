// caught by: increment-comes-back
// Does not try again after BadVersionException.
// Published: https://github.com/apache/pulsar/pull/16491
void increment(String path) throws Exception {
    Stat stat = new Stat();
    int seen = Integer.parseInt(new String(zk.getData(path, false, stat)));
    zk.setData(path, Integer.toString(seen + 1).getBytes(), stat.getVersion());
}
