package quorumbook.labs.text;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A thread-safe map that compares keys by identity, and drops an entry when its key has been garbage collected. */
final class WeakIdentityMap<K, V> {
    private final Map<Reference<?>, V> entries = new ConcurrentHashMap<>();
    private final ReferenceQueue<Object> collectedKeys = new ReferenceQueue<>();

    void put(K key, V value) {
        for (Reference<?> gone = collectedKeys.poll(); gone != null; gone = collectedKeys.poll()) {
            entries.remove(gone);
        }
        entries.put(new Key(key, collectedKeys), value);
    }

    Optional<V> get(K key) {
        return Optional.ofNullable(entries.get(new Key(key, null)));
    }

    private static final class Key extends WeakReference<Object> {
        private final int hash;

        Key(Object key, @Nullable ReferenceQueue<Object> queue) {
            super(key, queue);
            hash = System.identityHashCode(key);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            Object referent = get();
            return this == other || (referent != null && other instanceof Key key && key.refersTo(referent));
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }
}
