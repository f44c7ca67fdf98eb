package quorumbook.repl.engine;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * What snippets are compiled against: the JDK and the jars of a class path, handed on from one session to the next, since to
 * open and list the jars costs as much as to compile many snippets. What a session compiles is not in here, but in what JShell
 * wraps around it. For one session at a time.
 */
final class Libraries extends ForwardingJavaFileManager<StandardJavaFileManager> implements StandardJavaFileManager {
    // Guarded by itself.
    private static final Deque<Libraries> IDLE = new ArrayDeque<>();

    private final Use use;
    private final Map<String, String> told = new HashMap<>();
    private final Map<Listing, List<JavaFileObject>> listed = new HashMap<>();
    private boolean spoiled;
    private List<ClassFile> learnersClasses = List.of();

    private Libraries(Use use) {
        super(ToolProvider.getSystemJavaCompiler().getStandardFileManager(null, null, null));
        this.use = use;
        fileManager.handleOption("--class-path", List.of(use.classPath()).iterator());
    }

    /**
     * What they are opened for: for another release, a jar may hold other classes.
     *
     * @param classPath as one string
     */
    record Use(String classPath, List<String> compilerOptions) {
        Use {
            compilerOptions = List.copyOf(compilerOptions);
        }
    }

    private record Listing(Location location, String name, Set<JavaFileObject.Kind> kinds, boolean recurse) {
        Listing {
            kinds = Set.copyOf(kinds);
        }
    }

    /** Those that a session before has given back, or new ones. */
    static Libraries take(Use use) {
        synchronized (IDLE) {
            Optional<Libraries> open =
                    IDLE.stream().filter(each -> each.use.equals(use)).findFirst();
            open.ifPresent(IDLE::remove);
            return open.orElseGet(() -> new Libraries(use));
        }
    }

    /** The class path. */
    List<Path> jars() {
        return Arrays.stream(use.classPath().split(File.pathSeparator))
                .map(Path::of)
                .toList();
    }

    /** To be called once, when the session is over. Those that it may have harmed are not handed on. */
    void giveBack() {
        learnersClasses = List.of();
        if (!spoiled && canBeRead()) {
            // The jars stay open. What was looked up goes: a stranger can ask for packages without end.
            listed.clear();
            told.clear();
            synchronized (IDLE) {
                IDLE.addFirst(this);
            }
        }
    }

    /** Whoever is interrupted while they read a jar close it for all who come after them. */
    private boolean canBeRead() {
        Map<FileSystem, Path> oneOfEach = new HashMap<>();
        listed.forEach((from, files) -> {
            if (from.location() == StandardLocation.CLASS_PATH) {
                files.stream().map(fileManager::asPath).forEach(path -> oneOfEach.put(path.getFileSystem(), path));
            }
        });
        for (Path each : oneOfEach.values()) {
            try (InputStream in = Files.newInputStream(each)) {
                in.read();
            } catch (IOException e) {
                return false;
            }
        }
        return true;
    }

    /** Puts the classes of the learner's source files on the class path, in place of the earlier ones. */
    void setLearnersClasses(List<ClassFile> classes) {
        learnersClasses = List.copyOf(classes);
    }

    @Override
    public String inferBinaryName(Location location, JavaFileObject file) {
        return file instanceof ClassFile own ? own.binaryName() : super.inferBinaryName(location, file);
    }

    @Override
    public Iterable<JavaFileObject> list(
            Location location, String packageName, Set<JavaFileObject.Kind> kinds, boolean recurse) throws IOException {
        List<JavaFileObject> files = listLibraries(location, packageName, kinds, recurse);
        if (learnersClasses.isEmpty() || location != StandardLocation.CLASS_PATH) {
            return files;
        }
        return Stream.concat(
                        files.stream(),
                        learnersClasses.stream()
                                .filter(each -> each.packageName().equals(packageName)))
                .toList();
    }

    private List<JavaFileObject> listLibraries(
            Location location, String packageName, Set<JavaFileObject.Kind> kinds, boolean recurse) throws IOException {
        Listing wanted = new Listing(location, packageName, kinds, recurse);
        List<JavaFileObject> known = listed.get(wanted);
        if (known != null) {
            return known;
        }
        try {
            List<JavaFileObject> found = new ArrayList<>();
            super.list(location, packageName, kinds, recurse).forEach(found::add);
            listed.put(wanted, found);
            return found;
        } catch (VirtualMachineError e) {
            // Source that is nested too deep stops the compiler anywhere, even half-way through noting down a jar.
            spoiled = true;
            throw e;
        }
    }

    /** For each snippet the compiler names the release again, upon which all that was looked up is forgotten. */
    @Override
    public boolean handleOption(String option, Iterator<String> arguments) {
        if (isSupportedOption(option) != 1) {
            return super.handleOption(option, arguments);
        }
        String argument = arguments.next();
        // JShell passes -classpath only when SourceClasses makes it forget the classes that it has read.
        if (option.equals("-classpath") || argument.equals(told.put(option, argument))) {
            return true;
        }
        listed.clear();
        return super.handleOption(option, List.of(argument).iterator());
    }

    /** Plug-ins of the compiler, for which it would search all jars at each snippet: there are none. */
    @Override
    public ClassLoader getClassLoader(Location location) {
        return ClassLoader.getPlatformClassLoader();
    }

    /** They outlive whoever uses them. */
    @Override
    public void close() {}

    @Override
    public Iterable<? extends JavaFileObject> getJavaFileObjectsFromFiles(Iterable<? extends File> files) {
        return fileManager.getJavaFileObjectsFromFiles(files);
    }

    @Override
    public Iterable<? extends JavaFileObject> getJavaFileObjects(File... files) {
        return fileManager.getJavaFileObjects(files);
    }

    @Override
    public Iterable<? extends JavaFileObject> getJavaFileObjectsFromStrings(Iterable<String> names) {
        return fileManager.getJavaFileObjectsFromStrings(names);
    }

    @Override
    public Iterable<? extends JavaFileObject> getJavaFileObjects(String... names) {
        return fileManager.getJavaFileObjects(names);
    }

    @Override
    public void setLocation(Location location, Iterable<? extends File> path) throws IOException {
        fileManager.setLocation(location, path);
    }

    @Override
    public void setLocationFromPaths(Location location, Collection<? extends Path> paths) throws IOException {
        fileManager.setLocationFromPaths(location, paths);
    }

    @Override
    public Iterable<? extends File> getLocation(Location location) {
        return fileManager.getLocation(location);
    }

    @Override
    public Iterable<? extends Path> getLocationAsPaths(Location location) {
        return fileManager.getLocationAsPaths(location);
    }
}
