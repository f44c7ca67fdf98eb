package quorumbook.repl.grading.batch;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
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
    static final List<String> EXERCISES = List.of("tree", "acl", "first-watch");
    static final Week FIRST = new Week("week-1", 2, List.of("tree", "acl"));
    static final Week SECOND = new Week("week-2", 9, List.of("first-watch"));
    static final List<Week> WEEKS = List.of(FIRST, SECOND);

    /** Those of the second week, if the class has teams. Moodle puts a student without one into its default group. */
    static final Map<String, String> TEAMS =
            Map.of("ana", "Team A", "ben", "Team A", "cy", "Team B", "dee", "Default group");

    boolean hasTeams;
    final Set<String> roster = new TreeSet<>(LEARNERS);
    /** In days, for every week. */
    final Map<String, Integer> extensions = new TreeMap<>();

    final Map<String, Integer> maxima = new TreeMap<>(Map.of("tree", 1000, "acl", 1000, "first-watch", 1000));
    /** In days, by learner and week. */
    private final Map<List<Object>, Integer> extensionsOnSite = new HashMap<>();

    private final Map<String, Map<String, Text>> workbooks = new HashMap<>();
    private final List<Upload> uploads = new ArrayList<>();
    private final Set<Cell> savedInPage = new HashSet<>();
    private final Map<Cell, Note> notes = new HashMap<>();
    private final Deque<List<Edit>> history = new ArrayDeque<>();

    record Week(String name, int dueDay, List<String> exercises) {}

    record Cell(String learner, String exercise) {
        Week week() {
            return FIRST.exercises().contains(exercise) ? FIRST : SECOND;
        }
    }

    record Seen(Optional<Text> latest, int max, int byGrader) {}

    record Note(OptionalInt points, String comment, Seen seen) {}

    record Text(int number, int passesOfFive) {}

    /**
     * @param file the number of the upload that first had this file, which Canvas lets a student hand in again
     * @param team empty for one learner's own work
     */
    record Upload(int number, int file, String learner, String team, Week week, int day, Map<String, Text> files) {
        List<String> members() {
            return LEARNERS.stream()
                    .filter(each -> each.equals(learner) || TEAMS.get(each).equals(team))
                    .toList();
        }

        boolean isMarkedLate() {
            return day > week.dueDay();
        }
    }

    private record Edit(Cell cell, Optional<Note> before, Optional<Note> after) {}

    void solve(Cell cell, Text text) {
        workbooks.computeIfAbsent(cell.learner(), any -> new TreeMap<>()).put(cell.exercise(), text);
    }

    /** It has everything that the learner has solved so far. */
    void upload(String learner, Week week, int day) {
        String team = hasTeams && week.equals(SECOND) ? TEAMS.get(learner) : "";
        uploads.add(new Upload(
                uploads.size(), uploads.size(), learner, team, week, day, new TreeMap<>(workbooks.get(learner))));
    }

    /** Hands in the files of an earlier upload. */
    void uploadAgain(Upload earlier, Week week, int day) {
        uploads.add(new Upload(
                uploads.size(), earlier.file(), earlier.learner(), earlier.team(), week, day, earlier.files()));
    }

    int daysLate(String learner, Upload upload) {
        return Math.max(0, upload.day() - dueDay(learner, upload.week()));
    }

    void extendOnSite(String learner, Week week, int days) {
        extensionsOnSite.put(List.of(learner, week), days);
    }

    /** The last upload of each learner or team. */
    Map<String, Upload> download(Week week) {
        Map<String, Upload> last = new TreeMap<>();
        uploads.stream()
                .filter(each -> each.week().equals(week))
                .forEach(each -> last.put(each.members().get(0), each));
        return last;
    }

    List<Week> gradedWeeks() {
        return WEEKS.stream().filter(week -> !download(week).isEmpty()).toList();
    }

    boolean hasHandedIn(String learner) {
        return uploads.stream().anyMatch(each -> each.members().contains(learner));
    }

    /** An extension is under a student id, which only the roster has. */
    int dueDay(String learner, Week week) {
        int inTerm = roster.contains(learner) ? extensions.getOrDefault(learner, 0) : 0;
        return Math.max(week.dueDay() + inTerm, dueDayOnSite(learner, week));
    }

    int dueDayOnSite(String learner, Week week) {
        return week.dueDay() + extensionsOnSite.getOrDefault(List.of(learner, week), 0);
    }

    boolean isFromPage(Cell cell) {
        return savedInPage.contains(cell)
                && (setPoints(cell).isPresent() || !comment(cell).isEmpty());
    }

    /** A learner who has left keeps a row if they have handed in anything. */
    List<Cell> cells() {
        return LEARNERS.stream()
                .filter(learner -> roster.contains(learner) || hasHandedIn(learner))
                .flatMap(learner -> EXERCISES.stream().map(exercise -> new Cell(learner, exercise)))
                .filter(cell -> gradedWeeks().contains(cell.week()))
                .toList();
    }

    /** The best of the last punctual version and the last one of each late day counts. A late day costs a tenth. */
    Seen now(Cell cell) {
        Optional<Text> latest = Optional.empty();
        int max = maxima.get(cell.exercise());
        Map<Integer, Integer> pointsByDaysLate = new HashMap<>();
        for (Upload upload : uploads) {
            Text text = upload.files().get(cell.exercise());
            if (upload.members().contains(cell.learner()) && upload.week().equals(cell.week()) && text != null) {
                int daysLate = daysLate(cell.learner(), upload);
                pointsByDaysLate.put(daysLate, max * text.passesOfFive() / 5 * Math.max(0, 10 - daysLate) / 10);
                latest = Optional.of(text);
            }
        }
        return new Seen(latest, max, pointsByDaysLate.values().stream().reduce(0, Math::max));
    }

    Optional<Note> note(Cell cell) {
        return Optional.ofNullable(notes.get(cell));
    }

    /** A mark keeps its share of the maximum. */
    OptionalInt setPoints(Cell cell) {
        return note(cell).stream()
                .flatMapToInt(note -> note.points().stream().map(each -> (int)
                        Math.round(1.0 * each * now(cell).max() / note.seen().max())))
                .findAny();
    }

    int points(Cell cell) {
        return setPoints(cell).orElse(now(cell).byGrader());
    }

    String comment(Cell cell) {
        return note(cell).map(Note::comment).orElse("");
    }

    /** Whether it is unmarked, and has arrived with the other week's upload alone. */
    boolean isOnlyInOtherWeek(Cell cell) {
        return note(cell).isEmpty()
                && now(cell).latest().isEmpty()
                && uploads.stream()
                        .anyMatch(each -> each.members().contains(cell.learner())
                                && each.files().containsKey(cell.exercise()));
    }

    /** A mark with points is a question instead. */
    boolean hasChanged(Cell cell) {
        Seen now = now(cell);
        return note(cell)
                .filter(note -> note.points().isEmpty())
                .map(Note::seen)
                .filter(seen -> !seen.latest().equals(now.latest())
                        || seen.byGrader() * now.max() != now.byGrader() * seen.max())
                .isPresent();
    }

    void save(List<Cell> cells, OptionalInt points, String comment) {
        List<Edit> edits = new ArrayList<>();
        for (Cell cell : cells) {
            boolean confirms = now(cell).latest().isPresent()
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
        savedInPage.remove(cell);
        notes.remove(cell);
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
        savedInPage.add(cell);
        Edit edit = new Edit(cell, note(cell), after);
        after.ifPresentOrElse(note -> notes.put(cell, note), () -> notes.remove(cell));
        return edit;
    }
}
