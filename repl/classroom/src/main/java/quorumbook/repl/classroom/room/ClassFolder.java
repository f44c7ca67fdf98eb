package quorumbook.repl.classroom.room;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import quorumbook.labs.io.LockFile;
import quorumbook.repl.file.PrivateFiles;

/**
 * The layout of a class's folder, locked for this process. The system releases the lock however the process ends. {@code private/} has:
 *
 * <ul>
 *   <li>{@code settings.json} with the join code, the page's secret and port, and the password of the TLS key in {@code server.p12};
 *   <li>{@code learners/ID.json} with a learner's name, folder, progress, raised hand and the hash of the token;
 *   <li>{@code messages.json} with the teacher's last ten messages, and the last ten answers to each workbook;
 *   <li>{@code register.json} with the renamed, merged and removed workbooks, and whether joining is closed;
 *   <li>{@code arrivals/LEARNER.json} with the exercise, SHA-256 and time of each version, and when it was first sent;
 *   <li>{@code uptime.json} with the periods in which the class was running;
 *   <li>{@code feedback/ASSIGNMENT.json} with the released grades, and the workbooks that may read each.
 * </ul>
 *
 * <p>Each JSON file has a {@code version}, and a file of another version is neither read nor replaced. Files are synced and then renamed, so a
 * crash leaves the old content or the new. If a learner's file cannot be read, that is reported, and the class starts without that learner.
 * The tests read examples in {@code classroom-1}.
 */
public final class ClassFolder implements AutoCloseable {
    static final String SUBMISSIONS = "submissions";
    static final String EARLIER = "earlier";
    static final String LEARNER_FILE = "\\d{1,9}\\.json";
    private static final String STATE = "private";

    private final Path root;
    private final LockFile lock;

    private ClassFolder(Path root, LockFile lock) {
        this.root = root;
        this.lock = lock;
    }

    /** Whether the path is new, empty or a class's folder. Using any other folder would change the permissions of the user's files. */
    public static boolean isUsable(Path root) throws IOException {
        if (!Files.isDirectory(root)) {
            return !Files.exists(root);
        }
        return Files.exists(root.resolve(STATE).resolve("lock"))
                || names(root).stream().allMatch(name -> name.startsWith(".") || name.equals(STATE));
    }

    /** Creates the folder if necessary. */
    public static ClassFolder open(Path root) throws IOException {
        Path state = PrivateFiles.folder(root.resolve(STATE));
        ClassFolder folder =
                new ClassFolder(root, LockFile.tryAcquire(state, "lock").orElseThrow(ClassFolder::inUse));
        try {
            for (Path each : List.of(folder.learners(), folder.submissions(), folder.earlierVersions())) {
                PrivateFiles.folder(each);
            }
            return folder;
        } catch (IOException e) {
            folder.close();
            throw e;
        }
    }

    private static IOException inUse() {
        return new IOException(
                "another quorumbook classroom is using this folder. End it, or name another folder with --dir");
    }

    /** The latest submission of each learner and exercise, in the layout that {@code grade} reads. */
    public Path submissions() {
        return root.resolve(SUBMISSIONS);
    }

    /** Submissions that were replaced. */
    Path earlierVersions() {
        return root.resolve(EARLIER);
    }

    public Path settings() {
        return root.resolve(STATE).resolve("settings.json");
    }

    public Path keyStore() {
        return root.resolve(STATE).resolve("server.p12");
    }

    Path messages() {
        return root.resolve(STATE).resolve("messages.json");
    }

    Path uptime() {
        return root.resolve(STATE).resolve("uptime.json");
    }

    Path root() {
        return root;
    }

    Path learners() {
        return learners(root);
    }

    static Path learners(Path root) {
        return root.resolve(STATE).resolve("learners");
    }

    static Path register(Path root) {
        return root.resolve(STATE).resolve("register.json");
    }

    static Path arrivals(Path root, Learner.Identity workbook) {
        return root.resolve(STATE).resolve("arrivals").resolve(workbook.folder() + ".json");
    }

    static Path feedback(Path root) {
        return root.resolve(STATE).resolve("feedback");
    }

    /** The names in a folder; none if the teacher has removed it. */
    static List<String> names(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.map(each -> each.getFileName().toString()).sorted().toList();
        }
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
