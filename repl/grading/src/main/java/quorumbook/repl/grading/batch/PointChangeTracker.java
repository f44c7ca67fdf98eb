package quorumbook.repl.grading.batch;

import java.io.IOException;
import java.util.List;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.term.OverridesEditor.Change;

/**
 * Compares a class's points with the last accepted points, and reports a loss (a missing mark, extension or option) until the teacher
 * restores or accepts it.
 */
final class PointChangeTracker {
    private final PageMarks pageMarks;
    private final Store store;
    private final LastRun runAtStart;
    private LastRun acceptedRun;
    private boolean isUnsaved;
    /** The last accepted differences, which stay on the report while the teacher marks. */
    private PointChanges shownChanges = PointChanges.NONE;

    private boolean isChangedByPage;

    PointChangeTracker(GradeRequest request, List<LiveClass> classes, Store store) throws IOException {
        this.store = store;
        pageMarks = new PageMarks(request.out(), store);
        runAtStart = LastRun.read(request, classes);
        acceptedRun = runAtStart;
    }

    synchronized ClassScores compare(ClassScores scores) throws IOException {
        pageMarks.forgetEdited(scores);
        LastRun now = LastRun.of(scores);
        PointChanges changes = new RunComparison(acceptedRun, now, scores.gradeClass())
                .changes(pageMarks.changesToRestoreLostMarks(scores));
        boolean hasNewDifferences = !isChangedByPage && !changes.differences().isEmpty();
        isChangedByPage = false;
        if (changes.hasPendingLosses()) {
            return scores.with(changes);
        }
        return acceptRun(now, hasNewDifferences ? changes : shownChanges, scores);
    }

    /** Accepts the losses in scores that {@link #compare} has returned. */
    synchronized ClassScores accept(ClassScores compared) throws IOException {
        pageMarks.forgetLost(compared);
        return acceptRun(LastRun.of(compared), compared.changes().withLossesAccepted(), compared);
    }

    private ClassScores acceptRun(LastRun now, PointChanges changes, ClassScores scores) {
        isUnsaved |= !now.equals(acceptedRun);
        acceptedRun = now;
        shownChanges = changes;
        return scores.with(changes.withExercises(
                runAtStart.exercisesChangedIn(now, scores.gradeClass().ids())));
    }

    synchronized void savedInPage(List<Change> changes, ClassScores before) throws IOException {
        // While a loss was pending, the teacher's files may have changed too, so the next differences may not all come
        // from the web page.
        isChangedByPage = !before.changes().hasPendingLosses();
        pageMarks.add(changes, before);
    }

    synchronized List<Change> lostMarks(ClassScores scores) {
        return pageMarks.changesToRestoreLostMarks(scores);
    }

    /** Stores the accepted points. Call it after the report is written, so that an interrupted run hides no difference. */
    synchronized void save() throws IOException {
        if (isUnsaved) {
            LastRun.FILE.write(store, acceptedRun);
            isUnsaved = false;
        }
    }
}
