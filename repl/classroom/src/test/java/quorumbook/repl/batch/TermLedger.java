package quorumbook.repl.batch;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The manual's rules for points and marks, as the reference for {@link RandomTermsTest}. It uses no product code. Points are in hundredths. */
final class TermLedger {
    static final List<String> LEARNERS = List.of("ana", "ben", "cy", "dee");
    static final List<String> EXERCISES = List.of("tree", "acl");
    static final int DUE_DAY = 2;

    final Set<String> roster = new TreeSet<>(LEARNERS);
    final Map<String, Integer> extensions = new TreeMap<>();
    final Map<String, Integer> maxima = new TreeMap<>(Map.of("tree", 1000, "acl", 1000));
    private final Map<Cell, List<Version>> versions = new HashMap<>();
    private final Map<Cell, Note> notes = new HashMap<>();
    private final Deque<List<Edit>> history = new ArrayDeque<>();

    record Cell(String learner, String exercise) {}

    record Seen(int versions, int max, int byGrader) {}

    record Note(OptionalInt points, String comment, Seen seen) {}

    private record Version(int day, int passesOfFive) {}

    private record Edit(Cell cell, Optional<Note> before, Optional<Note> after) {}

    void handIn(Cell cell, int day, int passesOfFive) {
        versions.computeIfAbsent(cell, any -> new ArrayList<>()).add(new Version(day, passesOfFive));
    }

    boolean hasHandedIn(String learner) {
        return versions.keySet().stream().anyMatch(cell -> cell.learner().equals(learner));
    }

    /** A learner who has left keeps a row if they have handed in anything. */
    List<Cell> cells() {
        return LEARNERS.stream()
                .filter(learner -> roster.contains(learner) || hasHandedIn(learner))
                .flatMap(learner -> EXERCISES.stream().map(exercise -> new Cell(learner, exercise)))
                .toList();
    }

    /** The best of the last punctual version and the last one of each late day counts. A late day costs a tenth. */
    Seen now(Cell cell) {
        List<Version> own = versions.getOrDefault(cell, List.of());
        int max = maxima.get(cell.exercise());
        Map<Integer, Integer> pointsByDaysLate = new HashMap<>();
        for (Version version : own) {
            int daysLate = Math.max(0, version.day() - extensions.getOrDefault(cell.learner(), DUE_DAY));
            pointsByDaysLate.put(daysLate, max * version.passesOfFive() / 5 * Math.max(0, 10 - daysLate) / 10);
        }
        return new Seen(own.size(), max, pointsByDaysLate.values().stream().reduce(0, Math::max));
    }

    Optional<Note> note(Cell cell) {
        return Optional.ofNullable(notes.get(cell));
    }

    OptionalInt setPoints(Cell cell) {
        return note(cell).map(Note::points).orElse(OptionalInt.empty());
    }

    int points(Cell cell) {
        return setPoints(cell).orElse(now(cell).byGrader());
    }

    String comment(Cell cell) {
        return note(cell).map(Note::comment).orElse("");
    }

    boolean hasChanged(Cell cell) {
        return note(cell).filter(note -> !note.seen().equals(now(cell))).isPresent();
    }

    void save(List<Cell> cells, OptionalInt points, String comment) {
        List<Edit> edits = new ArrayList<>();
        for (Cell cell : cells) {
            boolean confirms = versions.containsKey(cell)
                    && points.equals(OptionalInt.of(now(cell).byGrader()));
            edits.add(change(cell, Optional.of(new Note(confirms ? OptionalInt.empty() : points, comment, now(cell)))));
        }
        history.push(edits);
    }

    void remove(Cell cell) {
        history.push(List.of(change(cell, Optional.empty())));
    }

    void writeByHand(Cell cell, OptionalInt points, String comment) {
        notes.put(cell, new Note(points, comment, now(cell)));
    }

    void deleteByHand(Cell cell) {
        notes.remove(cell);
    }

    List<Cell> toRescale(String exercise) {
        return cells().stream()
                .filter(cell -> cell.exercise().equals(exercise) && notes.containsKey(cell))
                .filter(cell -> notes.get(cell).seen().max() != now(cell).max())
                .toList();
    }

    void rescale(String exercise) {
        List<Edit> edits = new ArrayList<>();
        for (Cell cell : toRescale(exercise)) {
            Note old = notes.get(cell);
            double factor = (double) now(cell).max() / old.seen().max();
            OptionalInt points = old.points().stream()
                    .map(each -> (int) Math.round(each * factor))
                    .findAny();
            Seen seen = new Seen(
                    old.seen().versions(), now(cell).max(), (int) (old.seen().byGrader() * factor));
            edits.add(change(cell, Optional.of(new Note(points, old.comment(), seen))));
        }
        history.push(edits);
    }

    int undoable() {
        return history.size();
    }

    /** It leaves alone what was edited by hand since, and learners who have no row any more. */
    void undo() {
        for (Edit edit : history.pop()) {
            if (cells().contains(edit.cell()) && note(edit.cell()).equals(edit.after())) {
                change(edit.cell(), edit.before());
            }
        }
    }

    void restart() {
        history.clear();
    }

    private Edit change(Cell cell, Optional<Note> after) {
        Edit edit = new Edit(cell, note(cell), after);
        after.ifPresentOrElse(note -> notes.put(cell, note), () -> notes.remove(cell));
        return edit;
    }
}
