package quorumbook.agent;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Defines the classes that JShell compiled. */
final class SnippetLoader extends ClassLoader {
    private final Map<String, byte[]> waiting = new ConcurrentHashMap<>();

    private final Optional<Instance> instance;

    SnippetLoader(Optional<Instance> instance) {
        super("learner", ClassLoader.getSystemClassLoader());
        this.instance = instance;
    }

    /** Empty for a program that has the JVM to itself. */
    Optional<Instance> instance() {
        return instance;
    }

    void declare(String name, byte[] bytes) {
        waiting.put(name, bytes);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte @Nullable [] bytes = waiting.remove(name);
        if (bytes == null && name.equals(SnippetTask.UNRESOLVED)) {
            bytes = unresolvedReferenceAs(name);
        }
        if (bytes == null) {
            throw new ClassNotFoundException(name);
        }
        return defineClass(name, bytes, 0, bytes.length);
    }

    /** javac cannot compile a class into a package of the JDK, so the name is replaced in the class file's constant pool. */
    private static byte[] unresolvedReferenceAs(String name) throws ClassNotFoundException {
        Class<?> type = UnresolvedReference.class;
        try (InputStream in = Objects.requireNonNull(type.getResourceAsStream(type.getSimpleName() + ".class"))) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1)
                    .replace(constant(type.getName()), constant(name))
                    .getBytes(StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    /** Two bytes of length, then the name with slashes (JVMS 4.4.7). */
    private static String constant(String className) {
        return "\0" + (char) className.length() + className.replace('.', '/');
    }
}
