package quorumbook.repl;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Whether the workbook is as its sources are now: what {@code quorumbook.cmd} asks, as cmd cannot compare times. */
final class Built {
    /** What the launcher calls it. */
    static final String COMMAND = "__built";

    private static final int CURRENT = 0;
    private static final int STALE = 1;
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

    /** The folders whose subfolders may be modules. */
    private static final List<String> PARENTS = List.of("labs", "labs/servers", "repl");

    private Built() {}

    /** The exit code: 0 if nothing that a build reads is newer than the last one in that clone. */
    static int run(Path home) throws IOException {
        FileTime built = Files.getLastModifiedTime(home.resolve("repl/target/app/built"));
        List<Path> modules = new ArrayList<>(List.of(home, home.resolve("lessons")));
        for (String parent : PARENTS) {
            try (Stream<Path> folders = Files.walk(home.resolve(parent), 1)) {
                folders.forEach(modules::add);
            }
        }
        for (Path module : modules) {
            if (hasNewer(module.resolve("pom.xml"), built) || hasNewer(module.resolve("src/main"), built)) {
                return STALE;
            }
        }
        return CURRENT;
    }

    /** Folders count too, because a file may have been deleted. */
    private static boolean hasNewer(Path part, FileTime built) throws IOException {
        if (!Files.exists(part)) {
            return false;
        }
        // A ZIP from another time zone leaves dates in the future, which would be newer than every build.
        FileTime future = FileTime.from(Instant.now().plus(CLOCK_SKEW));
        Predicate<FileTime> isSinceBuild = time -> time.compareTo(built) > 0 && time.compareTo(future) < 0;
        try (Stream<Path> files =
                Files.find(part, Integer.MAX_VALUE, (file, read) -> isSinceBuild.test(read.lastModifiedTime()))) {
            return files.findAny().isPresent();
        }
    }
}
