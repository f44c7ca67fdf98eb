package quorumbook.repl.workbook;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import quorumbook.labs.Lab;
import quorumbook.labs.Report;
import quorumbook.labs.history.History;
import quorumbook.labs.history.HistoryFile;
import quorumbook.labs.history.HistoryFormatException;

/**
 * Stores the history of each check, so that it can be judged again. Each is a JSON Lines file, {@code <track>/<name>/<time>-<seed>.jsonl}.
 * Only the newest files of each exercise are retained.
 */
final class Histories {
    static final int MAX_FILES_PER_EXERCISE = 20;
    private static final String SUFFIX = ".jsonl";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS").withZone(ZoneOffset.UTC);

    private final Path folder;

    private Histories(Path folder) {
        this.folder = folder;
    }

    static Histories in(Path folder) {
        return new Histories(folder);
    }

    /** Stores the report's history, deletes the oldest files of the exercise, and returns the new file. */
    Path store(Report report) throws IOException {
        Path exerciseFolder = Files.createDirectories(
                folder.resolve(report.lab().track()).resolve(report.lab().name()));
        Path file = exerciseFolder.resolve(TIME.format(Instant.now()) + "-" + report.seed() + SUFFIX);
        try {
            HistoryFile.write(file, report.lab().toString(), report.history());
        } catch (FileAlreadyExistsException e) {
            return file; // Two checks within one millisecond have the same history.
        }
        for (Path old : newestFirst(exerciseFolder).stream()
                .skip(MAX_FILES_PER_EXERCISE)
                .toList()) {
            Files.deleteIfExists(old);
        }
        return file;
    }

    /** The newest history that passes the current checks. */
    Optional<History> latestPass(Lab lab) throws IOException {
        Path exerciseFolder = folder.resolve(lab.id().track()).resolve(lab.id().name());
        for (Path file : Files.isDirectory(exerciseFolder) ? newestFirst(exerciseFolder) : List.<Path>of()) {
            try {
                Report report = Report.of(lab, HistoryFile.read(file).history());
                if (report.isSolved()) {
                    return Optional.of(report.ordinary().history());
                }
            } catch (HistoryFormatException e) {
                LoggerFactory.getLogger(Histories.class).warn("Skipping a damaged history.", e);
            }
        }
        return Optional.empty();
    }

    private static List<Path> newestFirst(Path exerciseFolder) throws IOException {
        try (Stream<Path> files = Files.list(exerciseFolder)) {
            return files.filter(file -> file.toString().endsWith(SUFFIX))
                    .sorted(Comparator.comparing(Path::getFileName).reversed())
                    .toList();
        }
    }
}
