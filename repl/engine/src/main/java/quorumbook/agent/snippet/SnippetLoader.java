package quorumbook.agent.snippet;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import quorumbook.agent.protocol.GeneratedNames;
import quorumbook.agent.worker.WorkerInstance;

/** Defines the learner's classes: the snippets that JShell compiled, and the source files that javac did. */
final class SnippetLoader extends ClassLoader implements WorkerInstance.Loader {
    private static final String WORKBOOK = "quorumbook.Workbook";

    /** Group 1 is the written name of a class that the snippet declares. */
    private static final Pattern SNIPPET = Pattern.compile("REPL\\.\\$JShell\\$\\w+(?:\\$(.+))?");

    private final Map<String, byte[]> snippets = new ConcurrentHashMap<>();
    private final Map<String, byte[]> sources = new ConcurrentHashMap<>();
    private final Map<String, String> byWrittenName = new ConcurrentHashMap<>();
    private final Map<String, Object> clients = new ConcurrentHashMap<>();

    private final Optional<WorkerInstance> instance;

    SnippetLoader(Optional<WorkerInstance> instance) {
        super("learner", ClassLoader.getSystemClassLoader());
        this.instance = instance;
    }

    @Override
    public Optional<WorkerInstance> instance() {
        return instance;
    }

    void declare(String name, byte[] bytes) {
        snippets.put(name, bytes);
        Matcher snippet = SNIPPET.matcher(name);
        if (snippet.matches() && snippet.group(1) != null) {
            byWrittenName.put(snippet.group(1), name);
        }
    }

    boolean hasSources() {
        return !sources.isEmpty();
    }

    /** A loader cannot define a name twice. So unless classes are only added, a new loader takes over the snippets. */
    SnippetLoader withSources(Map<String, byte[]> classes) {
        boolean onlyAdds = classes.size() > sources.size()
                && sources.entrySet().stream()
                        .allMatch(each -> Arrays.equals(each.getValue(), classes.get(each.getKey())));
        SnippetLoader next = onlyAdds ? this : new SnippetLoader(instance);
        next.sources.putAll(classes);
        if (!onlyAdds) {
            next.snippets.putAll(snippets);
            next.byWrittenName.putAll(byWrittenName);
            snippets.keySet().forEach(name -> copyVariable(name, next));
        }
        clients.forEach(next::setClient);
        return next;
    }

    /** An object of one of the learner's classes is not copied, since it would run the earlier code. */
    private void copyVariable(String className, SnippetLoader next) {
        Matcher snippet = SNIPPET.matcher(className);
        Class<?> before = findLoadedClass(className);
        // A program's fields are initialized again at their next use.
        boolean isProgram = className.startsWith(GeneratedNames.PROGRAM_PREFIX);
        if (before == null || isProgram || !snippet.matches() || snippet.group(1) != null) {
            return;
        }
        try {
            for (Field variable : before.getDeclaredFields()) {
                variable.setAccessible(true);
                Object value = variable.get(null);
                if (value != null && !equals(value.getClass().getClassLoader())) {
                    Field copy = next.loadClass(className).getDeclaredField(variable.getName());
                    copy.setAccessible(true);
                    copy.set(null, value);
                }
            }
        } catch (ReflectiveOperationException | LinkageError e) {
            // Its declaration uses a class that no longer exists.
            return;
        }
    }

    void setClient(String variable, Object client) {
        clients.put(variable, client);
        if (sources.containsKey(WORKBOOK)) {
            try {
                loadClass(WORKBOOK).getField(variable).set(null, client);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** Snippets, and files without a package, are compiled into JShell's package. A Kafka setting names them without it. */
    private Class<?> findByWrittenName(String name) throws ClassNotFoundException {
        String actual = sources.containsKey("REPL." + name)
                ? "REPL." + name
                : byWrittenName.get(name.substring(name.lastIndexOf('.') + 1));
        if (actual == null) {
            throw new ClassNotFoundException(name);
        }
        return loadClass(actual);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte @Nullable [] bytes = sources.containsKey(name) ? sources.get(name) : snippets.get(name);
        if (bytes == null && name.equals(SnippetTask.UNRESOLVED)) {
            bytes = unresolvedReferenceAs(name);
        }
        if (bytes == null) {
            return findByWrittenName(name);
        }
        return defineClass(name, bytes, 0, bytes.length);
    }

    /** A class without a package asks for its resources in JShell's package. */
    @Override
    protected @Nullable URL findResource(String name) {
        return name.startsWith("REPL/") ? getParent().getResource(name.substring("REPL/".length())) : null;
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
