package quorumbook.labs.kafka.store;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import quorumbook.labs.kit.ConcurrentCalls;

/** Chooses the keys and values of a random walk's writes, so that they often conflict. */
final class Writes {
    static final List<String> KEYS = List.of("x", "y");

    enum Value {
        NEW,
        CURRENT,
        /** The value before the instance began to lag, or else before the key's last write. */
        OLD
    }

    private final Store store;
    private final List<ConcurrentCalls<StoreCall>.Started> startedWrites = new ArrayList<>();
    private final Map<String, String> currentValues = new HashMap<>(Map.of("x", "0"));
    private final Map<String, String> previousValues = new HashMap<>();
    private int keySwitchCount;

    Writes(Store store) {
        this.store = store;
    }

    int count() {
        return startedWrites.size();
    }

    /** The expected values if the writes took effect in the order in which they started. That is a guess, so no verdict uses it. */
    Map<String, String> values() {
        return Map.copyOf(currentValues);
    }

    /** The key that all clients use until {@link #switchKey} is called. */
    String key() {
        return KEYS.get(keySwitchCount % KEYS.size());
    }

    void switchKey() {
        keySwitchCount++;
    }

    void put(StoreInstance instance, Value value) throws Exception {
        start(instance, store.put(key(), choose(instance, value)));
    }

    void compareAndSet(StoreInstance instance, Value expected, Value value) throws Exception {
        start(instance, store.compareAndSet(key(), choose(instance, expected), choose(instance, value)));
    }

    /** Repeats the write with that index on the instance. Does nothing for a negative index. */
    void repeat(StoreInstance instance, int index) throws Exception {
        if (index >= 0) {
            instance.repeat(startedWrites.get(index));
        }
    }

    boolean hasOldValue(StoreInstance instance) {
        return !choose(instance, Value.OLD).equals(choose(instance, Value.CURRENT));
    }

    private String choose(StoreInstance instance, Value value) {
        return switch (value) {
            case NEW -> Integer.toString(startedWrites.size() + 1);
            case CURRENT -> currentValues.getOrDefault(key(), "0");
            case OLD -> instance.valuesBeforeLag().orElse(previousValues).getOrDefault(key(), "0");
        };
    }

    private void start(StoreInstance instance, StoreCall write) throws Exception {
        previousValues.put(key(), choose(instance, Value.CURRENT));
        if (write.method() == StoreCall.Method.PUT || write.expected().equals(currentValues.get(key()))) {
            currentValues.put(key(), write.value());
        }
        startedWrites.add(instance.start(write));
    }
}
