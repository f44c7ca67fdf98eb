package quorumbook.repl.grading.term;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.term.OverridesFile.Line;

/**
 * Stores, for each line (a teacher's mark) of the overrides files, a snapshot of the work that was marked. The maps are keyed by the line's
 * digest, except for {@code maxima}, which is keyed by exercise. The data has its own file, because Quorumbook never writes to the
 * overrides files of teaching assistants. An entry is retained when its line is deleted, because the line returns if a spreadsheet program
 * saves an older copy.
 */
final class MarkSnapshotStore {
    private static final StateFile<Content> FILE = new StateFile<>(OverridesFolder.SNAPSHOTS_FILE, Content.class);

    private final Map<String, List<String>> submissions = new TreeMap<>();
    private final Map<String, PointsWhenMarked> points = new TreeMap<>();
    private final Map<String, String> learners = new TreeMap<>();
    private final Map<String, BigDecimal> maxima = new TreeMap<>();
    private boolean isUnsaved;

    /** The file's content. The optional components are missing in files of versions up to 1.9.0. */
    record Content(
            Map<String, List<String>> submissions,
            Optional<Map<String, PointsWhenMarked>> points,
            Optional<Map<String, String>> learners,
            Optional<Map<String, BigDecimal>> maxima) {}

    record PointsWhenMarked(BigDecimal max, Optional<BigDecimal> byGrader) {}

    static MarkSnapshotStore in(Path outputFolder) {
        MarkSnapshotStore snapshots = new MarkSnapshotStore();
        FILE.read(outputFolder).ifPresent(stored -> {
            snapshots.submissions.putAll(stored.submissions());
            stored.points().ifPresent(snapshots.points::putAll);
            stored.learners().ifPresent(snapshots.learners::putAll);
            stored.maxima().ifPresent(snapshots.maxima::putAll);
        });
        return snapshots;
    }

    Optional<MarkedWorkSnapshot> snapshot(String digest) {
        return Optional.ofNullable(points.get(digest))
                .map(whenMarked -> new MarkedWorkSnapshot(
                        submissions.getOrDefault(digest, List.of()), whenMarked.max(), whenMarked.byGrader()));
    }

    /** The {@code Person.key} that the line's student had when the line was recorded. */
    Optional<String> learner(String digest) {
        return Optional.ofNullable(learners.get(digest));
    }

    boolean hasSubmissions(Line line) {
        return submissions.containsKey(line.digest());
    }

    /** Records the submissions that the line refers to, unless they are recorded already. */
    void addSubmissions(Line line, Supplier<List<String>> whenMarked) {
        submissions.computeIfAbsent(line.digest(), any -> whenMarked.get());
        learners.put(line.digest(), line.person().key());
        isUnsaved = true;
    }

    /** Records the snapshot of the work that the line marks, unless the line already has a snapshot. */
    void add(Line line, MarkedWorkSnapshot snapshot) {
        if (points.putIfAbsent(line.digest(), new PointsWhenMarked(snapshot.max(), snapshot.byGrader())) == null) {
            addSubmissions(line, snapshot::submissions);
        }
    }

    /**
     * Records a manually written line. It gets the maximum that the last report showed, so that the teacher is asked if that has just
     * changed. If the line has no points, or they exceed that maximum, it gets the current one.
     */
    void addHandwritten(Line line, MarkedWorkSnapshot current) {
        BigDecimal reportedMax = maxima.getOrDefault(line.exercise(), current.max());
        boolean isWithinReportedMax =
                line.points().filter(set -> set.compareTo(reportedMax) <= 0).isPresent();
        add(line, isWithinReportedMax ? current.scaledTo(reportedMax) : current);
    }

    void setReportedMaximum(String exercise, BigDecimal max) {
        BigDecimal before = maxima.put(exercise, max);
        isUnsaved |= before == null || before.compareTo(max) != 0;
    }

    void forget(Line line) {
        submissions.remove(line.digest());
        points.remove(line.digest());
        isUnsaved = true;
    }

    void save(Store store) throws IOException {
        if (isUnsaved) {
            FILE.write(
                    store, new Content(submissions, Optional.of(points), Optional.of(learners), Optional.of(maxima)));
            isUnsaved = false;
        }
    }
}
