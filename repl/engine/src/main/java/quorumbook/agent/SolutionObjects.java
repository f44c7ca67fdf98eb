package quorumbook.agent;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The objects on which a check calls instance methods. Each worker has its own class loader, and so its own object. */
public final class SolutionObjects {
    private static final ClassValue<AtomicReference<@Nullable Object>> OBJECTS = new ClassValue<>() {
        @Override
        protected AtomicReference<@Nullable Object> computeValue(Class<?> type) {
            return new AtomicReference<>();
        }
    };

    private SolutionObjects() {}

    /** Creates it at the first call, and throws whatever its constructor throws. The next call then tries again. */
    public static <T> T of(Class<T> type) {
        AtomicReference<@Nullable Object> known = OBJECTS.get(type);
        Object object = known.get();
        if (object == null) {
            try {
                object = create(type);
            } finally {
                known.set(object);
            }
        }
        return type.cast(object);
    }

    /** A program's class calls this before its initializers, so that {@link #of} finds the object while they run. */
    public static void begin(Object program) {
        OBJECTS.get(program.getClass()).set(program);
    }

    private static Object create(Class<?> type) {
        try {
            Constructor<?> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor.newInstance();
        } catch (InvocationTargetException e) {
            throw SolutionObjects.<RuntimeException>rethrow(e.getTargetException());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    @SuppressWarnings("unchecked")
    private static <E extends Throwable> RuntimeException rethrow(Throwable thrown) throws E {
        throw (E) thrown;
    }
}
