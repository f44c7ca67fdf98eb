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

/** Checks whether the last build is newer than all sources. {@code quorumbook.cmd} calls it, because cmd cannot compare file times. */
final class BuildCheck {
    /** The hidden command with which the launcher runs this check. */
    static final String COMMAND = "__built";

    private static final int CURRENT = 0;
    private static final int STALE = 1;
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

    /** The folders whose subfolders may be modules. */
    private static final List<String> PARENTS = List.of("labs", "labs/servers", "repl");

    private BuildCheck() {}

    /** Returns the exit code: 0 if no input of the build in that clone is newer than its last build, and otherwise 1. */
    static int run(Path home) throws IOException {
        FileTime buildTime = Files.getLastModifiedTime(home.resolve("repl/target/app/built"));
        List<Path> modules = new ArrayList<>(List.of(home, home.resolve("lessons")));
        for (String parent : PARENTS) {
            try (Stream<Path> folders = Files.walk(home.resolve(parent), 1)) {
                folders.forEach(modules::add);
            }
        }
        for (Path module : modules) {
            if (hasNewer(module.resolve("pom.xml"), buildTime) || hasNewer(module.resolve("src/main"), buildTime)) {
                return STALE;
            }
        }
        return CURRENT;
    }

    /** Whether anything at the path has changed since the build. Folders count too, as deleting a file changes only its folder's time. */
    private static boolean hasNewer(Path path, FileTime buildTime) throws IOException {
        if (!Files.exists(path)) {
            return false;
        }
        // Ignore times in the future. A ZIP from another time zone leaves such times, and they would be newer than
        // every build.
        FileTime future = FileTime.from(Instant.now().plus(CLOCK_SKEW));
        Predicate<FileTime> isSinceBuild = time -> time.compareTo(buildTime) > 0 && time.compareTo(future) < 0;
        try (Stream<Path> files = Files.find(
                path, Integer.MAX_VALUE, (file, attributes) -> isSinceBuild.test(attributes.lastModifiedTime()))) {
            return files.findAny().isPresent();
        }
    }
}
