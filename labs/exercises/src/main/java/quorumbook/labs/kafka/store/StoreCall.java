package quorumbook.labs.kafka.store;

import java.util.List;
import quorumbook.labs.kit.Call;
import quorumbook.labs.linearizability.SequentialModel;

/** A call of the learner's store. The arguments that its method does not take are empty strings. */
record StoreCall(Method method, String id, String key, String expected, String value) {
    static final String ABSENT = "null";

    static final StoreCall SNAPSHOT = new StoreCall(Method.SNAPSHOT, "", "", "", "");

    /** The sequential specification of the store, in which each key is an independent register. */
    static final SequentialModel<String, StoreCall, String> MODEL = new SequentialModel<>() {
        @Override
        public String initial() {
            return ABSENT;
        }

        @Override
        public Step<String, String> apply(String state, StoreCall call) {
            return switch (call.method) {
                case PUT -> new Step<>(call.value, "");
                case GET -> new Step<>(state, state);
                case COMPARE_AND_SET ->
                    state.equals(call.expected) ? new Step<>(call.value, "true") : new Step<>(state, "false");
                case SNAPSHOT -> new Step<>(state, "");
            };
        }

        @Override
        public Object key(StoreCall call) {
            return call.key;
        }
    };

    enum Method {
        PUT("put"),
        GET("get"),
        COMPARE_AND_SET("compareAndSet"),
        SNAPSHOT("snapshot");

        private final String javaName;

        Method(String javaName) {
            this.javaName = javaName;
        }
    }

    static StoreCall put(String id, String key, String value) {
        return new StoreCall(Method.PUT, id, key, "", value);
    }

    static StoreCall get(String key) {
        return new StoreCall(Method.GET, "", key, "", "");
    }

    static StoreCall compareAndSet(String id, String key, String expected, String value) {
        return new StoreCall(Method.COMPARE_AND_SET, id, key, expected, value);
    }

    Call toCall() {
        Call call = Call.of(method.javaName, arguments().toArray());
        // A worker returns null as an empty text, so convert the result to "null" first.
        return method == Method.GET ? call.as("String.valueOf({0})") : call;
    }

    private List<String> arguments() {
        return switch (method) {
            case PUT -> List.of(id, key, value);
            case GET -> List.of(key);
            case COMPARE_AND_SET -> List.of(id, key, expected, value);
            case SNAPSHOT -> List.of();
        };
    }

    @Override
    public String toString() {
        return method.javaName + "(" + String.join(", ", arguments()) + ")";
    }
}
