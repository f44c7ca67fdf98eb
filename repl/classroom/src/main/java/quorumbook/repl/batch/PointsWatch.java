package quorumbook.repl.batch;

import java.io.IOException;
import java.util.List;
import quorumbook.repl.classroom.room.ClassRecords;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.term.OverridesEditor.Change;

/**
 * Compares a class's points with the last accepted points, and reports a loss (a missing mark, extension or option) until the teacher
 * restores or accepts it.
 */
final class PointsWatch {
    private final PageMarks pageMarks;
    private final Store store;
    private final LastRun atStart;
    private LastRun accepted;
    private boolean isUnsaved;
    /** The last accepted differences, which stay on the report while the teacher marks. */
    private PointChanges shown = PointChanges.NONE;

    private boolean isChangedByPage;

    PointsWatch(GradeRequest request, List<ClassRecords> classes, Store store) throws IOException {
        this.store = store;
        pageMarks = new PageMarks(request.out(), store);
        atStart = LastRun.in(request, classes);
        accepted = atStart;
    }

    synchronized ClassScores compare(ClassScores scores) throws IOException {
        pageMarks.forgetEdited(scores);
        LastRun now = LastRun.of(scores);
        PointChanges changes = new RunComparison(accepted, now, scores.group()).changes(pageMarks.lost(scores));
        boolean hasNewDifferences = !isChangedByPage && !changes.differences().isEmpty();
        isChangedByPage = false;
        if (changes.hasPendingLosses()) {
            return scores.with(changes);
        }
        return moveTo(now, hasNewDifferences ? changes : shown, scores);
    }

    /** Accepts the losses in scores that {@link #compare} has returned. */
    synchronized ClassScores accept(ClassScores compared) throws IOException {
        pageMarks.forgetLost(compared);
        return moveTo(LastRun.of(compared), compared.changes().accepted(), compared);
    }

    private ClassScores moveTo(LastRun now, PointChanges changes, ClassScores scores) {
        isUnsaved |= !now.equals(accepted);
        accepted = now;
        shown = changes;
        return scores.with(
                changes.in(atStart.exercisesChangedIn(now, scores.group().ids())));
    }

    synchronized void savedInPage(List<Change> changes, ClassScores before) throws IOException {
        // While a loss was pending, the teacher's files may have changed too, so the next differences may not all come
        // from the web page.
        isChangedByPage = !before.changes().hasPendingLosses();
        pageMarks.add(changes, before);
    }

    synchronized List<Change> lostMarks(ClassScores scores) {
        return pageMarks.lost(scores);
    }

    /** Stores the accepted points. Call it after the report is written, so that an interrupted run hides no difference. */
    synchronized void save() throws IOException {
        if (isUnsaved) {
            LastRun.FILE.write(store, accepted);
            isUnsaved = false;
        }
    }
}
