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
    static final Note<String> LOOKED = Note.text("looked below the folder");
    static final String CONFIGURATION = "zoo.cfg";
    static final String MYID = HandInstalled.DATA + "/myid";
    // The subject of these two notes is a path relative to the folder.
    static final Note<String> FILE = Note.text("file ");
    static final Note<String> LINK_OUT = Note.text("link out ");
    private static final Set<String> ASKED = Plan.SERVERS.stream()
            .flatMap(server -> Stream.of(server + "/" + CONFIGURATION, server + "/" + MYID))
            .collect(Collectors.toUnmodifiableSet());
    private static final int DEPTH = 4;
    private static final int MOST_FILES = 50;
    private static final int MOST_BYTES = 64 << 10;
    private static final String OF_THE_SERVER = "version-2";

    private InstalledFiles() {}

    static List<Event> look(Bench bench) {
        Path folder = Path.of(new Plan(bench.given()).folder());
        return bench.shelf()
                .map(shelf -> look(shelf.files(), folder, bench.clock()))
                .orElseGet(() -> look(folder, bench.clock()));
    }

    static List<Event> look(Path folder, Clock clock) {
        List<Event> seen = look(below(folder), folder, clock);
        ASKED.stream()
                .filter(name -> Files.isRegularFile(folder.resolve(name)) && !liesBelow(folder, folder.resolve(name)))
                .forEach(name -> seen.add(LINK_OUT.of(name).event(clock.instant(), "")));
        return seen;
    }

    static List<Event> look(Map<String, byte[]> files, Path folder, Clock clock) {
        // The required files come first, because only some files are recorded, and the folder may contain a whole
        // distribution.
        Map<String, byte[]> inOrder = new TreeMap<>(
                Comparator.comparing((String name) -> !ASKED.contains(name)).thenComparing(Comparator.naturalOrder()));
        inOrder.putAll(files);
        List<Event> seen = new ArrayList<>();
        inOrder.forEach((name, content) -> {
            if (isWritten(name) && content.length < MOST_BYTES && seen.size() < MOST_FILES) {
                seen.add(FILE.of(name).event(clock.instant(), new String(content, UTF_8)));
            }
        });
        seen.add(LOOKED.event(clock.instant(), folder.toString()));
        return seen;
    }

    /** Whether the file is outside the servers' data folders, and within the depth limit. */
    private static boolean isWritten(String name) {
        return !name.contains(OF_THE_SERVER) && name.split("/").length <= DEPTH;
    }

    /** The contents of the files that the servers read (zoo.cfg and myid), for those that exist. */
    static Map<String, String> asked(Path folder) {
        Map<String, String> asked = new TreeMap<>();
        below(folder).forEach((name, content) -> {
            if (ASKED.contains(name)) {
                asked.put(name, new String(content, UTF_8));
            }
        });
        return asked;
    }

    static Map<String, byte[]> below(Path folder) {
        Map<String, byte[]> files = new HashMap<>();
        if (!Files.isDirectory(folder)) {
            return files;
        }
        try (Stream<Path> all = Files.find(folder, DEPTH, (file, kind) -> kind.isRegularFile())) {
            // Follow a symbolic link for the required files, as a server does, but never read a file outside the
            // folder.
            Stream<Path> asked = ASKED.stream()
                    .map(folder::resolve)
                    .filter(file -> Files.isRegularFile(file) && liesBelow(folder, file));
            for (Path file : Stream.concat(all, asked).distinct().toList()) {
                String name = folder.relativize(file).toString().replace('\\', '/');
                if (isWritten(name) && Files.size(file) < MOST_BYTES) {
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

    private static boolean liesBelow(Path folder, Path file) {
        try {
            return file.toRealPath().startsWith(folder.toRealPath());
        } catch (IOException e) {
            return false;
        }
    }
}
