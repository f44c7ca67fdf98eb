package quorumbook.labs.zookeeper.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.Bench;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.HandInstalled;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Message;

/** Reads the files that the learner has written: every small file below the installation folder, except the servers' data. */
final class InstalledFiles {
    static final Note<String> INSPECTED = Note.text("looked below the folder");
    static final String CONFIGURATION = "zoo.cfg";
    static final String MYID = HandInstalled.DATA + "/myid";
    // These two notes exist once per file, identified by its path relative to the installation folder.
    static final Note<String> FILE = Note.text("file ");
    static final Note<String> LINK_TO_OUTSIDE = Note.text("link out ");
    private static final Set<String> REQUIRED = InstallPlan.SERVERS.stream()
            .flatMap(server -> Stream.of(server + "/" + CONFIGURATION, server + "/" + MYID))
            .collect(Collectors.toUnmodifiableSet());
    private static final int DEPTH = 4;
    private static final int MAX_FILES = 50;
    private static final int MAX_BYTES = 64 << 10;
    private static final String SERVER_DATA_FOLDER = "version-2";

    private InstalledFiles() {}

    static List<Event> inspect(Bench bench) {
        Path folder = Path.of(new InstallPlan(bench.given()).folder());
        return bench.shelf()
                .map(shelf -> inspect(shelf.files(), folder, bench.clock()))
                .orElseGet(() -> inspect(folder, bench.clock()));
    }

    static List<Event> inspect(Path folder, Clock clock) {
        List<Event> events = inspect(readFilesBelow(folder), folder, clock);
        REQUIRED.stream()
                .filter(name -> Files.isRegularFile(folder.resolve(name)) && !isInside(folder, folder.resolve(name)))
                .forEach(name -> events.add(LINK_TO_OUTSIDE.of(name).event(clock.instant(), "")));
        return events;
    }

    static List<Event> inspect(Map<String, byte[]> files, Path folder, Clock clock) {
        // The required files come first, because at most MAX_FILES are recorded, and the folder may contain a ZooKeeper
        // distribution.
        Map<String, byte[]> inOrder = new TreeMap<>(Comparator.comparing((String name) -> !REQUIRED.contains(name))
                .thenComparing(Comparator.naturalOrder()));
        inOrder.putAll(files);
        List<Event> events = new ArrayList<>();
        inOrder.forEach((name, content) -> {
            if (isLearnerFile(name) && content.length < MAX_BYTES && events.size() < MAX_FILES) {
                events.add(FILE.of(name).event(clock.instant(), new String(content, UTF_8)));
            }
        });
        events.add(INSPECTED.event(clock.instant(), folder.toString()));
        return events;
    }

    /** Whether the file is outside the {@code version-2} folders, which the servers write, and within the depth limit. */
    private static boolean isLearnerFile(String name) {
        return !name.contains(SERVER_DATA_FOLDER) && name.split("/").length <= DEPTH;
    }

    /** The contents of the files that the servers read (zoo.cfg and myid), for those that exist. */
    static Map<String, String> requiredFiles(Path folder) {
        Map<String, String> required = new TreeMap<>();
        readFilesBelow(folder).forEach((name, content) -> {
            if (REQUIRED.contains(name)) {
                required.put(name, new String(content, UTF_8));
            }
        });
        return required;
    }

    static Map<String, byte[]> readFilesBelow(Path folder) {
        Map<String, byte[]> files = new HashMap<>();
        if (!Files.isDirectory(folder)) {
            return files;
        }
        try (Stream<Path> all = Files.find(folder, DEPTH, (file, kind) -> kind.isRegularFile())) {
            // Follow a symbolic link for the required files, as a server does, but never read a file outside the
            // folder.
            Stream<Path> required = REQUIRED.stream()
                    .map(folder::resolve)
                    .filter(file -> Files.isRegularFile(file) && isInside(folder, file));
            for (Path file : Stream.concat(all, required).distinct().toList()) {
                String name = folder.relativize(file).toString().replace('\\', '/');
                if (isLearnerFile(name) && Files.size(file) < MAX_BYTES) {
                    files.put(name, Files.readAllBytes(file));
                }
            }
            return files;
        } catch (IOException | java.io.UncheckedIOException e) {
            throw new ClusterException(
                    Message.of(
                            "Cannot read what is below {0} ({1}). Check its permissions.",
                            folder, String.valueOf(e.getMessage())),
                    e);
        }
    }

    private static boolean isInside(Path folder, Path file) {
        try {
            return file.toRealPath().startsWith(folder.toRealPath());
        } catch (IOException e) {
            return false;
        }
    }
}
