package quorumbook.repl.batch;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import quorumbook.labs.kit.Message;
import quorumbook.repl.grading.gradebook.ClassGrades;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.term.Mark;
import quorumbook.repl.grading.term.Overrides;
import quorumbook.repl.grading.term.OverridesEditor;
import quorumbook.repl.grading.term.OverridesEditor.Change;

/** The marks of a class while a teacher changes them. The files of overrides are the only store, and are read again when they change. */
final class Marking {
    private final GradeClass group;
    private final List<Intake> intakes;
    private final Store store;
    private final OverridesEditor editor;
    private final Deque<List<Edit>> history = new ArrayDeque<>();
    private State state;

    /** @param remarks on the files of overrides */
    record State(String version, GradeClass group, ClassGrades grades, List<String> remarks) {}

    private record Edit(String learner, String exercise, Mark before, Mark after) {}

    Marking(GradeRun run, Store store) throws IOException {
        GradeRequest request = run.request();
        this.store = store;
        group = run.group(
                store.all().stream().map(AttemptResult::learner).distinct().toList());
        intakes = run.intakes();
        editor = new OverridesEditor(
                request.out(), store, group.people(), request.book().exerciseIds(), request.rubric());
        state = read(Overrides.version(request.out()));
    }

    /** @throws IllegalArgumentException for a mistake in a file, or two files that disagree */
    synchronized State current() throws IOException {
        String version = Overrides.version(editor.out());
        if (!version.equals(state.version())) {
            state = read(version);
        }
        return state;
    }

    synchronized State lastValid() {
        return state;
    }

    private State read(String version) throws IOException {
        List<String> remarks = new ArrayList<>();
        Overrides overrides = Overrides.in(editor.out(), group.people(), editor.known(), editor.rubric(), remarks::add);
        List<AttemptResult> results = ClassScores.counted(store.latest(), group.request(), new ArrayList<>());
        overrides.assumeSeen(intakes, results);
        GradeClass marked = group.with(overrides);
        return new State(version, marked, ClassScores.grades(results, marked, store), remarks);
    }

    synchronized void save(List<Change> changes) throws IOException {
        Overrides before = current().group().overrides();
        editor.apply(changes);
        Overrides after = current().group().overrides();
        history.add(changes.stream()
                .map(each -> new Edit(
                        each.learner(),
                        each.exercise(),
                        before.mark(each.learner(), each.exercise()),
                        after.mark(each.learner(), each.exercise())))
                .toList());
    }

    synchronized int changes() {
        return history.size();
    }

    /**
     * Takes back the last change, except where someone has edited its lines since. Returns what it has changed.
     *
     * @param seen the number of {@link #changes} that the page knew
     */
    synchronized List<Change> undo(int seen) throws IOException {
        if (history.isEmpty() || seen != history.size()) {
            throw new IllegalArgumentException(
                    Message.of("Another page has made a change meanwhile. Reload this one."));
        }
        current();
        List<Change> changes = history.getLast().stream()
                .filter(edit -> present(edit).equals(edit.after()))
                .map(edit -> change(edit, edit.before()))
                .toList();
        editor.apply(changes);
        history.removeLast();
        return changes;
    }

    /** What restores the marks that have gone back to an earlier state, as when a spreadsheet saves an old copy of the file. */
    synchronized List<Change> overwritten() {
        Map<List<String>, List<Edit>> bySubmission = history.stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(edit -> List.of(edit.learner(), edit.exercise())));
        List<Change> changes = new ArrayList<>();
        for (List<Edit> edits : bySubmission.values()) {
            Edit last = edits.get(edits.size() - 1);
            Mark present = present(last);
            if (!present.equals(last.after())
                    && edits.stream().map(Edit::before).anyMatch(present::equals)) {
                changes.add(change(last, last.after()));
            }
        }
        return changes;
    }

    private Mark present(Edit edit) {
        return state.group().overrides().mark(edit.learner(), edit.exercise());
    }

    private Change change(Edit edit, Mark mark) {
        return new Change(edit.learner(), edit.exercise(), present(edit).version(), mark);
    }
}
