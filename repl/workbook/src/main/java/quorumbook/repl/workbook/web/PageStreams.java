package quorumbook.repl.workbook.web;

import io.javalin.http.sse.SseClient;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import quorumbook.labs.await.Eventually;
import quorumbook.repl.net.http.PageUpdates;
import quorumbook.repl.net.http.Secrets;

/**
 * The event streams of the open browser tabs. A stream's last event says whether only the page or the whole workbook has stopped. That
 * event is sent even if an operating system signal stops the JVM.
 */
final class PageStreams implements AutoCloseable {
    private static final Duration UPDATE_GAP = Duration.ofMillis(60);
    private static final Duration LAST_EVENT_TIMEOUT = Duration.ofSeconds(1);

    private final PageUpdates updates = new PageUpdates(UPDATE_GAP);
    private final String identity = Secrets.create();
    private final AtomicInteger openStreamCount = new AtomicInteger();
    private volatile boolean endsWithWorkbook;

    /** A random secret, by which the page distinguishes this server from a later server on the same port. */
    String identity() {
        return identity;
    }

    void signal() {
        updates.signal();
    }

    void reportWorkbookEndOnClose() {
        endsWithWorkbook = true;
        Runtime.getRuntime().addShutdownHook(new Thread(this::close, "page-end"));
    }

    void reportPageEndOnClose() {
        endsWithWorkbook = false;
    }

    void stream(SseClient client, Supplier<String> content) {
        openStreamCount.incrementAndGet();
        try {
            updates.stream(client, content);
            if (!client.terminated()) {
                client.sendEvent(endsWithWorkbook ? "workbook-ended" : "page-ended", identity);
            }
        } finally {
            openStreamCount.decrementAndGet();
        }
    }

    @Override
    public void close() {
        updates.close();
        try {
            boolean unused = Eventually.holds(LAST_EVENT_TIMEOUT, () -> openStreamCount.get() == 0);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
