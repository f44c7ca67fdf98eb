// One program for each way in which a sandbox could differ from the learner's JVM. Each prints its name and true.
void expect(String name, Callable<Boolean> program) {
    try {
        System.out.println(name + ": " + program.call());
    } catch (Throwable e) {
        System.out.println(name + ": " + e);
    }
}
expect("zstd", () -> com.github.luben.zstd.Zstd.compress(new byte[1000]).length < 100);
expect("snappy", () -> org.xerial.snappy.Snappy.compress(new byte[1000]).length < 100);
expect("lz4", () -> net.jpountz.lz4.LZ4Factory.nativeInstance().fastCompressor().compress(new byte[1000]).length < 100);
expect("temporary file", () -> {
    Path file = Files.writeString(Files.createTempFile("order", ".txt"), "pears");
    boolean same = Files.readString(file).equals("pears");
    Files.delete(file);
    return same;
});
expect("direct buffer", () -> java.nio.ByteBuffer.allocateDirect(32 << 20).isDirect());
expect("default random generator", () -> java.util.random.RandomGenerator.getDefault().nextInt(1) == 0);
expect("secure random", () -> UUID.randomUUID().version() == 4);
expect("default charset", () -> "\u5e93".getBytes().length == 3);
expect("other charset", () -> "\u5e93".getBytes("GBK").length == 2);
expect("default locale", () -> Locale.getDefault().equals(Locale.US) && String.format("%,.1f", 1234.5).equals("1,234.5"));
expect("other locale", () -> String.format(Locale.GERMANY, "%,.1f", 1234.5).equals("1.234,5"));
expect("default time zone", () -> java.time.ZoneId.systemDefault().getId().equals("UTC"));
expect("other time zone", () -> TimeZone.getTimeZone("Asia/Shanghai").getRawOffset() == 8 * 3_600_000);
expect("own host name", () -> !InetAddress.getLocalHost().getHostName().isEmpty());
expect("localhost", () -> InetAddress.getByName("localhost").isLoopbackAddress());
expect("process id", () -> ProcessHandle.current().pid() > 1
        && java.lang.management.ManagementFactory.getRuntimeMXBean().getName().startsWith(ProcessHandle.current().pid() + "@"));
expect("processors", () -> Runtime.getRuntime().availableProcessors() == 2);
expect("blocking tasks", () -> {
    CountDownLatch all = new CountDownLatch(16);
    for (int task = 0; task < 16; task++) {
        CompletableFuture.runAsync(() -> {
            all.countDown();
            try {
                all.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }
    return all.await(30, TimeUnit.SECONDS);
});
