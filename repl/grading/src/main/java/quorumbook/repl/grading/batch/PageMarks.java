package quorumbook.repl.grading.batch;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import quorumbook.repl.grading.gradebook.Entry;
import quorumbook.repl.grading.roster.StableIds;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.term.Mark;
import quorumbook.repl.grading.term.MarkedWork;
import quorumbook.repl.grading.term.OverridesEditor.Change;
import quorumbook.repl.grading.term.StateFile;

/** A backup of the marks saved in the web page, because a spreadsheet program may overwrite {@code overrides.csv} with an older version. */
final class PageMarks {
    private static final StateFile<Content> FILE = new StateFile<>("page-marks.json", Content.class);

    private final List<SavedMark> saved = new ArrayList<>();
    private final Store store;

    record Content(List<SavedMark> marks) {}

    /**
     * @param student the ids that identify the student across runs; see {@link StableIds}
     * @param mark empty if the teacher has removed the mark in the page
     * @param replaced the earlier marks that this mark has replaced, in the form of {@link Mark#quoted}
     */
    record SavedMark(List<String> student, String exercise, Optional<Mark> mark, Set<String> replaced) {
        String quoted() {
            return mark.map(Mark::quoted).orElse("");
        }
    }

    /** A saved mark, together with the mark that the overrides have now. */
    private record MarkComparison(SavedMark saved, Change change, String currentMark) {
        boolean differs() {
            return !currentMark.equals(saved.quoted());
        }

        /** Lost if the overrides have no mark, or a mark that the saved mark replaced. Any other difference is a deliberate edit. */
        boolean isLost() {
            return differs() && (currentMark.isEmpty() || saved.replaced().contains(currentMark));
        }
    }

    PageMarks(Path out, Store store) {
        this.store = store;
        FILE.read(out).ifPresent(content -> saved.addAll(content.marks()));
    }

    void add(List<Change> changes, ClassScores before) throws IOException {
        StableIds ids = before.gradeClass().ids();
        Map<String, Entry> rows = before.rows();
        for (Change change : changes) {
            Predicate<SavedMark> isSameWork = each -> each.exercise().equals(change.exercise())
                    && ids.find(each.student()).equals(Optional.of(change.person()));
            Set<String> replaced = new TreeSet<>();
            saved.stream().filter(isSameWork).forEach(each -> replaced.addAll(each.replaced()));
            currentMark(change, rows).ifPresent(replaced::add);
            saved.removeIf(isSameWork);
            saved.add(new SavedMark(ids.of(change.person()), change.exercise(), change.mark(), replaced));
        }
        FILE.write(store, new Content(saved));
    }

    /** The changes that save the lost marks again. */
    List<Change> changesToRestoreLostMarks(ClassScores scores) {
        return compareWith(scores)
                .filter(MarkComparison::isLost)
                .map(MarkComparison::change)
                .toList();
    }

    void forgetEdited(ClassScores scores) throws IOException {
        forget(compareWith(scores).filter(each -> each.differs() && !each.isLost()));
    }

    void forgetLost(ClassScores scores) throws IOException {
        forget(compareWith(scores).filter(MarkComparison::isLost));
    }

    private void forget(Stream<MarkComparison> found) throws IOException {
        if (saved.removeAll(found.map(MarkComparison::saved).toList())) {
            FILE.write(store, new Content(saved));
        }
    }

    private Stream<MarkComparison> compareWith(ClassScores scores) {
        Map<String, Entry> rows = scores.rows();
        return saved.stream()
                .flatMap(each -> scores
                        .gradeClass()
                        .ids()
                        .find(each.student())
                        .map(person -> new Change(person, each.exercise(), each.mark()))
                        .flatMap(change -> currentMark(change, rows)
                                .map(currentMark -> new MarkComparison(each, change, currentMark)))
                        .stream());
    }

    private static Optional<String> currentMark(Change change, Map<String, Entry> rows) {
        return Optional.ofNullable(rows.get(change.person().key()))
                .map(row -> row.work().get(change.exercise()))
                .map(MarkedWork::quotedMark);
    }
}
