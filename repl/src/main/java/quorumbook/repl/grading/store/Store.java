package quorumbook.repl.grading.store;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.cluster.Folders;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.repl.file.StoredFile;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.ResultJson;

/**
 * The output folder of grading, held by one run at a time. What it holds it holds whole: an attempt is in it, checked and
 * on the disk, or not at all. All methods may be called by several threads at once.
 */
public final class Store implements AutoCloseable {
    private final Path out;
    private final Hold hold;
    private final Index index;
    private final List<String> remarks;
    private final List<Index.Line> inDoubt;
    /** Whole attempts, in the order in which runs came to them; guarded by this. */
    private final List<Kept> kept;

    private Store(Path out, Hold hold, Index index, Stock stock) {
        this.out = out;
        this.hold = hold;
        this.index = index;
        this.remarks = List.copyOf(stock.remarks());
        this.inDoubt = List.copyOf(stock.inDoubt());
        this.kept = new ArrayList<>(stock.kept());
    }

    /**
     * Opens the folder, which is made if need be, and sees to what an earlier run left unfinished.
     *
     * @throws StoreException if another run holds the folder or it cannot be written
     */
    public static Store open(Path out) throws StoreException {
        try {
            Files.createDirectories(receipts(out));
            Hold hold = Hold.on(out);
            try {
                Folders.delete(unfinished(out));
                Files.createDirectory(unfinished(out));
                Index index = Index.open(out.resolve("index.jsonl"));
                return new Store(out, hold, index, Stock.of(out, index));
            } catch (IOException | RuntimeException e) {
                hold.close();
                throw e;
            }
        } catch (StoreException e) {
            throw e;
        } catch (IOException | UncheckedIOException e) {
            throw new StoreException(
                    "Cannot write to " + out + " (" + Disk.why(e) + "). Make it writable, or name another folder with "
                            + "--out.",
                    e);
        }
    }

    /** The keys of the learners who have receipts in that folder. */
    public static Set<String> learners(Path out) throws IOException {
        if (!Files.isDirectory(receipts(out))) {
            return Set.of();
        }
        try (Stream<Path> folders = Files.list(receipts(out))) {
            return folders.filter(Files::isDirectory)
                    .flatMap(folder -> FileName.words(String.valueOf(folder.getFileName())).stream())
                    .collect(Collectors.toSet());
        }
    }

    static Path receipts(Path out) {
        return out.resolve("receipts");
    }

    /** Where receipts are until they are whole; on the same disk, so that they can be moved in one step. */
    private static Path unfinished(Path out) {
        return out.resolve(".unfinished");
    }

    /** What was found out of order when the folder was opened, a sentence each; such attempts count as not made. */
    public List<String> remarks() {
        return remarks;
    }

    /** Keeps a file of the whole run's under that name, over what there was; it is on the disk when the method returns. */
    public void keep(String name, String text) throws StoreException {
        try {
            AtomicFiles.writeDurably(out.resolve(name), text);
            AtomicFiles.syncFolder(out);
        } catch (IOException e) {
            throw new StoreException("Cannot write " + out.resolve(name) + " (" + Disk.why(e) + ").", e);
        }
    }

    /** The newest attempt at this task that is kept whole, whatever it came to. */
    public synchronized Optional<AttemptResult> finished(Task task) {
        return kept.stream()
                .filter(each -> each.task().equals(task))
                .max(Kept.BY_TIME)
                .map(this::result);
    }

    /**
     * What a run came to last at a text that this learner handed in for that exercise, if they ever did. Empty if that is
     * {@linkplain #isInDoubt in doubt}: an earlier one does not speak for it.
     */
    public synchronized Optional<AttemptResult> judged(String learner, String exercise) {
        return isInDoubt(learner, exercise)
                ? Optional.empty()
                : kept.stream()
                        .filter(each -> each.line().isOfText(learner, exercise))
                        .reduce((earlier, later) -> later)
                        .map(this::result);
    }

    /** The newest result for the text with that SHA-256. */
    public synchronized Optional<AttemptResult> judged(String learner, String exercise, String submitted) {
        return kept.stream()
                .filter(each -> each.line().isOfText(learner, exercise)
                        && each.line().submitted().equals(submitted))
                .max(Kept.BY_TIME)
                .map(this::result);
    }

    /** Of each learner and exercise, the result that a run came to last. */
    public synchronized List<AttemptResult> latest() {
        return results(last());
    }

    /** Whether the receipt of the last text of this learner that was judged for that exercise was changed since. */
    public synchronized boolean isInDoubt(String learner, String exercise) {
        return !inDoubt.isEmpty()
                && index.lines().stream()
                        .filter(line -> line.isOfText(learner, exercise))
                        .reduce((earlier, later) -> later)
                        .filter(inDoubt::contains)
                        .isPresent();
    }

    /**
     * Notes that a run came to these results, which are kept, and returns all that count by now: of each learner and exercise
     * the one that a run came to last. So what this run did not judge stays as an earlier one left it.
     */
    public synchronized List<AttemptResult> settle(List<AttemptResult> run) throws IOException {
        Set<String> came = run.stream().map(AttemptResult::attempt).collect(Collectors.toSet());
        last().forEach(each -> came.remove(each.line().attempt()));
        for (Kept each : List.copyOf(kept)) {
            if (came.contains(each.line().attempt())) {
                index.append(each.line());
                kept.remove(each);
                kept.add(each);
            }
        }
        return results(last());
    }

    /** The last of each learner and exercise, but where a later receipt was changed since. */
    private Collection<Kept> last() {
        Map<List<String>, Kept> last = new HashMap<>();
        kept.forEach(each -> last.put(List.of(each.task().learner(), each.task().exercise()), each));
        Map<List<String>, Index.Line> known = new HashMap<>();
        index.lines().forEach(line -> known.put(List.of(line.learner(), line.exercise()), line));
        known.values().retainAll(inDoubt);
        last.keySet().removeAll(known.keySet());
        return last.values();
    }

    /** What is kept of the attempt with that id, if it is kept here. */
    public Optional<Receipt> receipt(String attempt) throws StoreException {
        Optional<Path> place;
        synchronized (this) {
            place = kept.stream()
                    .map(Kept::line)
                    .filter(line -> line.attempt().equals(attempt))
                    .findFirst()
                    .map(line -> out.resolve(line.receipt()));
        }
        return place.isPresent() ? Optional.of(Receipt.read(place.get())) : Optional.empty();
    }

    private AttemptResult result(Kept attempt) {
        Path receipt = out.resolve(attempt.line().receipt());
        try {
            return ResultJson.read(StoredFile.text(receipt.resolve(Manifest.RESULT)));
        } catch (IOException e) {
            throw new UncheckedIOException("A result that was kept can no longer be read: " + Disk.why(e), e);
        }
    }

    /**
     * Keeps one attempt, and returns the folder of its receipt once all of it is on the disk.
     *
     * @throws StoreException if the disk is full or cannot be written: then the attempt counts as not made
     */
    public Path keep(AttemptResult result, Evidence evidence) throws StoreException {
        Path draft = unfinished(out).resolve(FileName.of(result.attempt()));
        // Whatever goes wrong, be it an error of the machine's, what it leaves must not fill the disk.
        try (Closeable leftovers = () -> Folders.delete(draft)) {
            Files.createDirectory(draft);
            String sum = Receipt.write(draft, result, evidence);
            return admit(draft, new Kept(Index.Line.of(result, sum), Task.of(result, evidence.timeLimit())));
        } catch (IOException | UncheckedIOException e) {
            throw new StoreException(
                    "The attempt of " + result.learner() + " at " + result.exercise() + " could not be kept in " + out
                            + " (" + Disk.why(e) + "). Make room, and start the same again: what was kept before is "
                            + "not done twice.",
                    e);
        }
    }

    private synchronized Path admit(Path draft, Kept attempt) throws IOException {
        Path place = out.resolve(attempt.line().receipt());
        Path folder = Files.createDirectories(Disk.folderOf(place));
        Files.move(draft, place, StandardCopyOption.ATOMIC_MOVE);
        AtomicFiles.syncFolder(folder);
        index.append(attempt.line());
        kept.add(attempt);
        return place;
    }

    /** The results of all attempts that are kept, by learner, exercise and time. */
    public synchronized List<AttemptResult> all() {
        return results(kept);
    }

    private List<AttemptResult> results(Collection<Kept> attempts) {
        return attempts.stream()
                .sorted(Comparator.comparing(Kept::line, Index.Line.FIXED))
                .map(this::result)
                .toList();
    }

    /** Lets other runs have the folder. */
    @Override
    public void close() {
        hold.close();
    }
}
