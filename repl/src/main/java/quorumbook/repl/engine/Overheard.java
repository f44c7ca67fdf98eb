package quorumbook.repl.engine;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import quorumbook.agent.InstanceResult;
import quorumbook.agent.LogBatch;
import quorumbook.agent.Reported;
import quorumbook.repl.engine.jvm.Ending;
import quorumbook.repl.engine.jvm.Listener;

/** Passes on the reports, results and logs of a JVM of workers. Its standard input is empty. */
final class Overheard implements Listener {
    private final Map<Integer, ReceivedLog> logs = new ConcurrentHashMap<>();
    private volatile Consumer<Reported> reports = reported -> {};

    private volatile Consumer<InstanceResult> results = result -> {};

    void resultsGoTo(Consumer<InstanceResult> listener) {
        results = listener;
    }

    void reportsGoTo(Consumer<Reported> listener) {
        reports = listener;
    }

    void logGoesTo(int instance, ReceivedLog log) {
        logs.put(instance, log);
    }

    @Override
    public void log(LogBatch batch) {
        Optional.ofNullable(logs.get(batch.instance())).ifPresent(log -> log.add(batch));
    }

    @Override
    public void out(String text) {
        // A worker prints to its log.
    }

    @Override
    public void err(String text) {
        // A worker prints to its log.
    }

    @Override
    public Optional<String> line() {
        return Optional.empty();
    }

    @Override
    public void event(String sentence) {
        // A watch that fired: what the program makes of it, the program says.
    }

    @Override
    public void report(Reported reported) {
        reports.accept(reported);
    }

    @Override
    public void ended(Ending ending) {
        // Whoever asks it something next will see.
    }

    @Override
    public void result(InstanceResult result) {
        results.accept(result);
    }
}
