package quorumbook.repl.grading.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import quorumbook.labs.history.History;
import quorumbook.labs.history.HistoryFile;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.repl.file.StoredFile;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.ResultJson;

/**
 * The stored record of one graded attempt.
 *
 * @param folder the folder that has all its files
 * @param shape the exercise's description of the cluster
 * @param submission the text that was run, if there was one
 * @param timeLimit how long the submission was allowed to run, if that was recorded
 * @param history the {@code HistoryFile} that the checks judged, if they ran
 */
public record Receipt(
        Path folder,
        AttemptResult result,
        String shape,
        Optional<String> submission,
        Optional<Duration> timeLimit,
        Optional<Path> history) {
    private static final int MAX_LOG_LENGTH = 256 * 1024;
    private static final Set<String> DESKTOP_METADATA = Set.of(".ds_store", "thumbs.db", "desktop.ini");

    /**
     * Reads a receipt, and verifies all its files against the checksums in its manifest.
     *
     * @param path the receipt's folder, or its {@code receipt.json}
     * @throws StoreException if it is not a receipt, or if a file was changed, removed or added after it was stored
     */
    public static Receipt read(Path path) throws StoreException {
        Path folder = path.endsWith(Manifest.FILE) ? Disk.folderOf(path.toAbsolutePath()) : path;
        try {
            return read(folder, manifest(folder));
        } catch (NoSuchFileException e) {
            throw new StoreException("There is no receipt in " + folder + ": " + e.getMessage() + " is missing.", e);
        } catch (StoreException e) {
            throw e;
        } catch (IOException | IllegalArgumentException e) {
            throw new StoreException("The receipt in " + folder + " cannot be read (" + Disk.describe(e) + ").", e);
        }
    }

    /** Reads the file that {@link #history()} names, within the size limit of stored files. */
    public static History readHistory(Path file) throws IOException {
        return HistoryFile.parse(file.toString(), new String(StoredFile.bytes(file), StandardCharsets.UTF_8))
                .history();
    }

    private static Manifest manifest(Path folder) throws IOException {
        return Manifest.parse(StoredFile.text(folder.resolve(Manifest.FILE)));
    }

    private static Receipt read(Path folder, Manifest manifest) throws IOException {
        Set<String> unverified = files(folder);
        unverified.remove(Manifest.FILE);
        Set<String> changed = new TreeSet<>();
        for (Map.Entry<String, String> each : manifest.files().entrySet()) {
            // Open only files that were found in the folder, because a receipt is untrusted and may name any path.
            if (!unverified.remove(each.getKey())) {
                changed.add(each.getKey() + " is missing");
            } else if (!new DigestUtils("SHA-256")
                    .digestAsHex(folder.resolve(each.getKey()))
                    .equals(each.getValue())) {
                changed.add(each.getKey() + " was changed");
            }
        }
        unverified.removeIf(Receipt::isDesktopMetadata);
        unverified.forEach(added -> changed.add(added + " was added"));
        if (!changed.isEmpty()) {
            throw changedReceiptError(folder, String.join(", ", changed));
        }
        if (!manifest.files().containsKey(Manifest.RESULT)) {
            throw changedReceiptError(folder, Manifest.FILE + " names no " + Manifest.RESULT);
        }
        AttemptResult result = ResultJson.read(StoredFile.text(folder.resolve(Manifest.RESULT)));
        Optional<String> submission = Optional.empty();
        if (manifest.files().containsKey(Manifest.SUBMISSION)) {
            submission = Optional.of(StoredFile.text(folder.resolve(Manifest.SUBMISSION)));
        }
        if (!manifest.matches(result) || !matches(result, submission)) {
            throw changedReceiptError(folder, Manifest.FILE + " was changed");
        }
        return new Receipt(
                folder,
                result,
                manifest.shape(),
                submission,
                manifest.timeLimit(),
                Optional.of(folder.resolve(Manifest.HISTORY))
                        .filter(history -> manifest.files().containsKey(Manifest.HISTORY)));
    }

    /** Whether this is one of the metadata files that Finder and Explorer create in the folders that a user opens. */
    private static boolean isDesktopMetadata(String file) {
        String name = file.substring(file.lastIndexOf('/') + 1);
        return name.startsWith("._") || DESKTOP_METADATA.contains(name.toLowerCase(Locale.ROOT));
    }

    private static boolean matches(AttemptResult result, Optional<String> submission) {
        return submission.isEmpty() || result.submitted().equals(DigestUtils.sha256Hex(submission.get()));
    }

    private static StoreException changedReceiptError(Path folder, String what) {
        return new StoreException(
                "The receipt in " + folder + " is not as it was kept: " + what + ". Nothing is concluded from it.");
    }

    /** The relative paths of all regular files below the folder. Symbolic links are left out, because they may point outside it. */
    private static Set<String> files(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(each -> Files.isRegularFile(each, LinkOption.NOFOLLOW_LINKS))
                    .map(each -> folder.relativize(each).toString().replace('\\', '/'))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    /**
     * Writes a receipt into an existing, empty folder. The folder's own entry in its parent is not synced to the disk.
     *
     * @return the checksum of its {@code receipt.json}
     */
    static String write(Path folder, RunRecord run, RunInput input) throws IOException {
        if (!matches(run.result(), input.submission())) {
            throw new IllegalArgumentException("the result is of another text than the one to be kept");
        }
        if (input.submission().isPresent()) {
            Disk.write(folder.resolve(Manifest.SUBMISSION), input.submission().get());
        }
        writeTry(folder, run);
        if (run.discarded().isPresent()) {
            Path subfolder = Files.createDirectory(folder.resolve(Manifest.OTHER_TRY));
            writeTry(subfolder, run.discarded().get());
            AtomicFiles.syncFolder(subfolder);
        }
        SortedMap<String, String> sums = new TreeMap<>();
        for (String file : files(folder)) {
            sums.put(file, new DigestUtils("SHA-256").digestAsHex(folder.resolve(file)));
        }
        String text = Manifest.of(run.result(), input.shape(), input.timeLimit(), sums)
                .text();
        Disk.write(folder.resolve(Manifest.FILE), text);
        AtomicFiles.syncFolder(folder);
        return DigestUtils.sha256Hex(text);
    }

    private static void writeTry(Path folder, RunRecord run) throws IOException {
        Disk.write(folder.resolve(Manifest.RESULT), ResultJson.write(run.result()));
        if (run.history().isPresent()) {
            Path history = folder.resolve(Manifest.HISTORY);
            HistoryFile.write(history, run.result().exercise(), run.history().get());
            Disk.force(history);
        }
        writeLogs(folder, run.serverLogs());
    }

    private static void writeLogs(Path folder, Map<String, String> logs) throws IOException {
        if (logs.isEmpty()) {
            return;
        }
        Path subfolder = Files.createDirectory(folder.resolve(Manifest.LOGS));
        for (Map.Entry<String, String> log : logs.entrySet()) {
            Disk.write(subfolder.resolve(FileName.of(log.getKey()) + ".log"), tail(log.getValue()));
        }
        AtomicFiles.syncFolder(subfolder);
    }

    private static String tail(String log) {
        int omittedLength = log.length() - MAX_LOG_LENGTH;
        return omittedLength <= 0
                ? log
                : "[" + omittedLength + " characters before this are not kept]\n" + log.substring(omittedLength);
    }
}
