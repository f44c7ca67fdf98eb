package quorumbook.agent;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** The running {@link Instance}s of this JVM, and the commands that concern them. */
final class Instances {
    private static final Map<Integer, Instance> RUNNING = new ConcurrentHashMap<>();
    private static volatile Consumer<InstanceResult> results = result -> {};
    private static volatile boolean used;

    private Instances() {}

    static void sendResultsTo(Consumer<InstanceResult> receiver) {
        results = receiver;
    }

    static boolean areUsed() {
        return used;
    }

    /** Replies with the number of threads in this JVM. */
    static byte[] open(DataInputStream in, Typed typed) throws IOException {
        used = true;
        int id = in.readInt();
        RUNNING.put(id, new Instance(id, Environment.read(in), typed));
        return Message.of(Answer.VALUE, Long.toString(ThreadUsage.now()));
    }

    static byte[] call(DataInputStream in) throws IOException {
        InstanceCall call = InstanceCall.read(in);
        Optional.ofNullable(RUNNING.get(call.instance())).ifPresent(instance -> instance.start(call, results));
        return Message.of(Answer.DONE, "");
    }

    static byte[] stop(DataInputStream in) throws IOException {
        Optional.ofNullable(RUNNING.remove(in.readInt())).ifPresent(Instance::stop);
        return Message.of(Answer.DONE, "");
    }

    /** Each instance has its own proxy, so the port identifies it. */
    static Optional<Instance> withZooKeeperPort(int port) {
        return RUNNING.values().stream()
                .filter(instance -> (instance.environment().connectString() + ",").contains(":" + port + ","))
                .findFirst();
    }
}
