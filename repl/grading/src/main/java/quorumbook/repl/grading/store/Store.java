package quorumbook.repl.grading.store;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import quorumbook.labs.cluster.Folders;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.labs.io.LockFile;
import quorumbook.repl.file.PrivateFiles;
import quorumbook.repl.file.StoredFile;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.ResultJson;

/**
 * The output folder of grading, which only one run can lock at a time. Storing is atomic: an attempt is either complete, verified and
 * synced to the disk, or absent. Thread-safe.
 */
public final class Store implements AutoCloseable {
    private final Path outputFolder;
    private final LockFile lock;
    private final Index index;
    private final List<String> remarks;
    /** The attempts whose receipts were changed after they were stored, by learner and exercise. */
    private final Map<List<String>, List<Index.Line>> damaged;
    /** The intact attempts by learner and exercise, in the order of the index. Guarded by this. */
    private final Map<List<String>, List<StoredAttempt>> intact = new HashMap<>();
    /** The intact attempts by their ids. Guarded by this. */
    private final Map<String, StoredAttempt> byAttempt = new HashMap<>();

    private final UnjudgedFiles unjudged;

    private Store(Path outputFolder, LockFile lock, Index index, ReceiptScan scan) {
        this.outputFolder = outputFolder;
        this.lock = lock;
        this.index = index;
        this.remarks = List.copyOf(scan.remarks());
        this.damaged = scan.damaged().stream().collect(Collectors.groupingBy(Store::keyOf));
        this.unjudged = scan.unjudged();
        scan.intact().forEach(this::putLast);
    }

    public static Store open(Path outputFolder) throws StoreException {
        return open(outputFolder, Progress.NONE);
    }

    /**
     * Opens the folder, creates it if necessary, makes it private, and cleans up what an earlier run left unfinished.
     *
     * @throws StoreException if another run has locked the folder, or it cannot be written
     */
    public static Store open(Path outputFolder, Progress progress) throws StoreException {
        try {
            PrivateFiles.folderUnlessShared(outputFolder);
            Files.createDirectories(receipts(outputFolder));
            LockFile lock = LockFile.tryAcquire(outputFolder, ".lock")
                    .orElseThrow(
                            () -> new StoreException(
                                    "Another run is writing to " + outputFolder
                                            + ". If it has --web, stop it with Ctrl-C; your marks are saved. Otherwise wait until it has ended, or name another folder with --out."));
            try {
                Folders.delete(unfinished(outputFolder));
                Files.createDirectory(unfinished(outputFolder));
                Index index = Index.open(outputFolder.resolve("index.jsonl"));
                return new Store(outputFolder, lock, index, ReceiptScan.of(outputFolder, index, progress));
            } catch (IOException | RuntimeException e) {
                lock.close();
                throw e;
            }
        } catch (StoreException e) {
            throw e;
        } catch (IOException | UncheckedIOException e) {
            throw new StoreException(
                    "Cannot write to " + outputFolder + " (" + Disk.describe(e)
                            + "). Make it writable, or name another folder with " + "--out.",
                    e);
        }
    }

    /** The keys of the learners who have results in that folder. */
    public static Set<String> learners(Path outputFolder) throws IOException {
        if (!Files.isDirectory(receipts(outputFolder))) {
            return Set.of();
        }
        try (Stream<Path> folders = Files.list(receipts(outputFolder))) {
            return folders.filter(Files::isDirectory)
                    .flatMap(folder -> FileName.decode(String.valueOf(folder.getFileName())).stream())
                    .collect(Collectors.toSet());
        }
    }

    static Path receipts(Path outputFolder) {
        return outputFolder.resolve("receipts");
    }

    /** The folder for receipts that are still being written. It is on the same disk, so that they can be moved atomically. */
    private static Path unfinished(Path outputFolder) {
        return outputFolder.resolve(".unfinished");
    }

    /** A sentence for each problem that was found when the folder was opened. A damaged attempt is treated as if it was never made. */
    public List<String> remarks() {
        return remarks;
    }

    /** Writes or replaces a file that belongs to the whole run, and syncs it to the disk. */
    public void save(String name, String text) throws StoreException {
        save(name, text.getBytes(StandardCharsets.UTF_8));
    }

    public void save(String name, byte[] content) throws StoreException {
        try {
            AtomicFiles.writeDurably(outputFolder.resolve(name), content);
            AtomicFiles.syncFolder(Disk.folderOf(outputFolder.resolve(name)));
        } catch (IOException e) {
            throw new StoreException("Cannot write " + outputFolder.resolve(name) + " (" + Disk.describe(e) + ").", e);
        }
    }

    /** The result of the newest intact attempt with this key, whatever its verdict is. */
    public synchronized Optional<AttemptResult> finished(AttemptKey attemptKey) {
        return newest(
                attemptKey.learner(), attemptKey.exercise(), each -> each.key().equals(attemptKey));
    }

    /** The results of all intact attempts with this key, the newest first. */
    public synchronized List<AttemptResult> attemptsAt(AttemptKey attemptKey) {
        return attempts(attemptKey.learner(), attemptKey.exercise()).stream()
                .filter(each -> each.key().equals(attemptKey))
                .sorted(StoredAttempt.BY_TIME.reversed())
                .map(StoredAttempt::result)
                .toList();
    }

    /** The latest result for the text with that SHA-256. Empty if its receipt was changed since, even if there is an earlier result. */
    public synchronized Optional<AttemptResult> judged(String learner, String exercise, String submitted) {
        Predicate<Index.Line> matchesText = line ->
                line.ranSubmissionOf(learner, exercise) && line.submitted().equals(submitted);
        return isLastDamaged(List.of(learner, exercise), matchesText)
                ? Optional.empty()
                : attempts(learner, exercise).stream()
                        .filter(each -> matchesText.test(each.line()))
                        .reduce((earlier, later) -> later)
                        .map(StoredAttempt::result);
    }

    private Optional<AttemptResult> newest(String learner, String exercise, Predicate<StoredAttempt> fits) {
        return attempts(learner, exercise).stream()
                .filter(fits)
                .max(StoredAttempt.BY_TIME)
                .map(StoredAttempt::result);
    }

    private List<StoredAttempt> attempts(String learner, String exercise) {
        return intact.getOrDefault(List.of(learner, exercise), List.of());
    }

    private void putLast(StoredAttempt attempt) {
        List<StoredAttempt> learnerAttempts = intact.computeIfAbsent(keyOf(attempt.line()), any -> new ArrayList<>());
        learnerAttempts.remove(attempt);
        learnerAttempts.add(attempt);
        byAttempt.put(attempt.line().attempt(), attempt);
    }

    private static List<String> keyOf(Index.Line line) {
        return List.of(line.learner(), line.exercise());
    }

    /** The most recently produced or reused result of each learner and exercise, unless its receipt was changed afterwards. */
    public synchronized List<AttemptResult> latest() {
        return withUnjudged(last());
    }

    private Stream<StoredAttempt> last() {
        return intact.entrySet().stream()
                .filter(each -> !isLastDamaged(each.getKey(), line -> true))
                .map(each -> each.getValue().get(each.getValue().size() - 1));
    }

    private boolean isLastDamaged(List<String> key, Predicate<Index.Line> filter) {
        List<Index.Line> changed = damaged.get(key);
        return changed != null
                && index.lines().stream()
                        .filter(line -> keyOf(line).equals(key) && filter.test(line))
                        .reduce((earlier, later) -> later)
                        .filter(changed::contains)
                        .isPresent();
    }

    /**
     * Makes these stored results the latest of their learner and exercise, and returns {@link #latest()}. Results of earlier runs that this
     * run did not replace remain valid.
     */
    public synchronized List<AttemptResult> markLatest(List<AttemptResult> run) throws IOException {
        Set<String> toMark = run.stream()
                .map(AttemptResult::attempt)
                .filter(byAttempt::containsKey)
                .collect(Collectors.toSet());
        last().forEach(each -> toMark.remove(each.line().attempt()));
        for (Index.Line line : index.lines()) {
            StoredAttempt attempt = byAttempt.get(line.attempt());
            if (attempt != null && toMark.remove(line.attempt())) {
                index.append(attempt.line());
                putLast(attempt);
            }
        }

        return latest();
    }

    /** Reads the receipt of the attempt with this id, if the store has it. */
    public Optional<Receipt> receipt(String attempt) throws StoreException {
        StoredAttempt found;
        synchronized (this) {
            found = byAttempt.get(attempt);
        }
        return found == null
                ? Optional.empty()
                : Optional.of(Receipt.read(outputFolder.resolve(found.line().receipt())));
    }

    /** The submitted text of a stored result. This reads only one file, whereas {@link #receipt} reads and verifies all files. */
    public Optional<String> submission(AttemptResult result) throws IOException {
        StoredAttempt found;
        synchronized (this) {
            found = byAttempt.get(result.attempt());
        }
        Optional<Path> file = Optional.ofNullable(found)
                .map(each -> outputFolder.resolve(each.line().receipt()).resolve(Manifest.SUBMISSION))
                .filter(Files::exists);
        return file.isEmpty()
                ? Optional.empty()
                : Optional.of(StoredFile.text(file.get()))
                        .filter(text -> DigestUtils.sha256Hex(text).equals(result.submitted()));
    }

    /** Whether there is any receipt, intact or not, for the result's learner and exercise. */
    private boolean hasReceipts(AttemptResult result) {
        List<String> key = List.of(result.learner(), result.exercise());
        return intact.containsKey(key) || damaged.containsKey(key);
    }

    /**
     * Stores one attempt, and returns the folder of its receipt once all files are synced to the disk.
     *
     * @throws StoreException if the disk is full or cannot be written; the attempt is then treated as if it was never made
     */
    public Path save(RunRecord run, RunInput input) throws StoreException {
        AttemptResult result = run.result();
        Path draft = unfinished(outputFolder).resolve(FileName.of(result.attempt()));
        // Delete the draft after any failure, even an Error, so that drafts cannot fill the disk.
        try (Closeable leftovers = () -> Folders.delete(draft)) {
            Files.createDirectory(draft);
            String checksum = Receipt.write(draft, run, input);
            // Read the result back from its file, so that this run shows exactly what later runs will show.
            AttemptResult stored = ResultJson.read(StoredFile.text(draft.resolve(Manifest.RESULT)));
            return commit(
                    draft,
                    new StoredAttempt(
                            Index.Line.of(result, checksum), AttemptKey.of(result, input.timeLimit()), stored));
        } catch (IOException | UncheckedIOException e) {
            throw new StoreException(
                    "The attempt of " + result.learner() + " at " + result.exercise() + " could not be kept in "
                            + outputFolder
                            + " (" + Disk.describe(e)
                            + "). Make room, and start the same again: what was kept before is "
                            + "not done twice.",
                    e);
        }
    }

    private synchronized Path commit(Path draft, StoredAttempt attempt) throws IOException {
        Path target = outputFolder.resolve(attempt.line().receipt());
        Path folder = Files.createDirectories(Disk.folderOf(target));
        Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
        AtomicFiles.syncFolder(folder);
        index.append(attempt.line());
        putLast(attempt);
        return target;
    }

    /** The results of all stored attempts, sorted by learner, exercise and time. */
    public synchronized List<AttemptResult> all() {
        return withUnjudged(intact.values().stream().flatMap(List::stream));
    }

    private List<AttemptResult> withUnjudged(Stream<StoredAttempt> attempts) {
        return Stream.concat(attempts.map(StoredAttempt::result), unjudged.all().filter(each -> !hasReceipts(each)))
                .sorted(Comparator.comparing(AttemptResult::learner)
                        .thenComparing(AttemptResult::exercise)
                        .thenComparing(AttemptResult::gradedAt)
                        .thenComparing(AttemptResult::attempt))
                .toList();
    }

    @Override
    public void close() {
        lock.close();
    }
}
