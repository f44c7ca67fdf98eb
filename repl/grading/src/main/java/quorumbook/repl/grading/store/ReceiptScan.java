package quorumbook.repl.grading.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds and verifies the receipts of earlier runs when a store is opened, and updates the index to match them. */
final class ReceiptScan {
    private final Path outputFolder;
    private final Index index;
    /** The attempts with intact receipts, in the order of the index. */
    private final List<StoredAttempt> intact = new ArrayList<>();
    /** The attempts whose receipts were changed after they were stored. */
    private final List<Index.Line> damaged = new ArrayList<>();

    private final List<String> remarks = new ArrayList<>();

    private final UnjudgedFiles unjudged;

    private ReceiptScan(Path outputFolder, Index index) {
        this.unjudged = new UnjudgedFiles(Store.receipts(outputFolder));
        this.outputFolder = outputFolder;
        this.index = index;
    }

    static ReceiptScan of(Path outputFolder, Index index, Progress progress) throws IOException {
        ReceiptScan scan = new ReceiptScan(outputFolder, index);
        scan.scan(progress);
        return scan;
    }

    List<StoredAttempt> intact() {
        return intact;
    }

    List<Index.Line> damaged() {
        return damaged;
    }

    UnjudgedFiles unjudged() {
        return unjudged;
    }

    List<String> remarks() {
        return remarks;
    }

    private void scan(Progress progress) throws IOException {
        remarks.addAll(index.remarks());
        dropDeletedReceipts();
        List<Index.Line> lines = index.lines();
        AtomicInteger done = new AtomicInteger();
        // The checksums of a semester's receipts take seconds, so all processors compute them.
        List<VerifiedLine> checked = lines.parallelStream()
                .map(line -> {
                    progress.reached(done.getAndIncrement(), lines.size());
                    return recheck(line);
                })
                .toList();
        for (VerifiedLine each : checked) {
            each.intact().ifPresentOrElse(intact::add, () -> {
                remarks.add(each.problem());
                damaged.add(each.line());
            });
        }
        for (String learner : new TreeSet<>(Store.learners(outputFolder))) {
            unjudged.read(learner, remarks::add);
        }
        Set<String> indexed = index.lines().stream().map(Index.Line::receipt).collect(Collectors.toSet());
        List<StoredAttempt> unindexed = new ArrayList<>();
        for (String path : receiptPaths()) {
            if (!indexed.contains(path)) {
                readUnindexed(path).ifPresent(unindexed::add);
            }
        }
        unindexed.sort(StoredAttempt.BY_TIME);
        for (StoredAttempt attempt : unindexed) {
            index.append(attempt.line());
            intact.add(attempt);
        }
        if (!unindexed.isEmpty()) {
            remarks.add(
                    unindexed.size() + " whole receipts in " + outputFolder + " were not in its index; they are now.");
        }
    }

    /** Drops deleted receipt folders from the index, and reports them once. Their verdicts then disappear from the reports. */
    private void dropDeletedReceipts() throws IOException {
        List<Index.Line> gone = index.lines().stream()
                .filter(line -> Files.notExists(outputFolder.resolve(line.receipt())))
                .toList();
        if (!gone.isEmpty()) {
            index.drop(gone);
            Set<String> descriptions = new TreeSet<>();
            gone.forEach(line -> descriptions.add(line.exercise() + " of " + line.learner()));
            remarks.add("No longer in " + Store.receipts(outputFolder) + ", and not counted: "
                    + String.join(", ", descriptions) + ".");
        }
    }

    private record VerifiedLine(Index.Line line, Optional<StoredAttempt> intact, String problem) {}

    private VerifiedLine recheck(Index.Line line) {
        try {
            Receipt receipt = Receipt.read(outputFolder.resolve(line.receipt()));
            if (!Index.Line.of(receipt).equals(line)) {
                throw new StoreException("The receipt in " + receipt.folder()
                        + " is not the one that the index speaks of; it does not count.");
            }
            return new VerifiedLine(line, Optional.of(new StoredAttempt(line, receipt)), "");
        } catch (IOException e) {
            return new VerifiedLine(line, Optional.empty(), String.valueOf(e.getMessage()));
        }
    }

    /** Reads a receipt that is missing from the index, because a run crashed before it updated the index, or the index was lost. */
    private Optional<StoredAttempt> readUnindexed(String path) throws IOException {
        try {
            Receipt receipt = Receipt.read(outputFolder.resolve(path));
            Index.Line line = Index.Line.of(receipt);
            if (!line.receipt().equals(path)) {
                throw new StoreException(
                        "The receipt in " + receipt.folder() + " belongs elsewhere; it does not count.");
            }
            return Optional.of(new StoredAttempt(line, receipt));
        } catch (StoreException e) {
            remarks.add(e.getMessage());
            return Optional.empty();
        }
    }

    private List<String> receiptPaths() throws IOException {
        int depth = 4; // The folder levels are learner, track, exercise name and attempt.
        try (Stream<Path> all = Files.walk(Store.receipts(outputFolder), depth)) {
            return all.filter(each ->
                            Store.receipts(outputFolder).relativize(each).getNameCount() == depth)
                    .filter(Files::isDirectory)
                    .map(each -> outputFolder.relativize(each).toString().replace('\\', '/'))
                    .sorted()
                    .toList();
        }
    }
}
