package quorumbook.repl.classroom.view;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.text.Texts;
import quorumbook.repl.classroom.protocol.ExerciseProgress;
import quorumbook.repl.classroom.room.Curriculum;
import quorumbook.repl.grading.term.Assignment;

/** A row for each learner and a column for each exercise, or for each of one assignment. */
public record Grid(Optional<Assignment> assignment, List<Track> tracks, List<Column> columns, List<Row> rows) {
    public record Track(String title, int columns) {}

    public record Column(String exercise, String name, boolean inFocus) {}

    /**
     * One learner.
     *
     * @param key identifies the row between updates
     * @param flag "hand", "stuck", "away", "left" or empty
     */
    public record Row(int key, String name, String flag, String flagText, List<GridCells.Cell> cells) {}

    /** @param learners sorted by name */
    static Grid of(
            Curriculum curriculum,
            List<LearnerStatus> learners,
            Optional<Curriculum.Exercise> focus,
            Optional<Assignment> assignment,
            boolean projector) {
        List<Curriculum.Exercise> shown = curriculum.exercises().stream()
                .filter(each ->
                        assignment.isEmpty() || assignment.get().exercises().contains(each.id()))
                .toList();
        Map<String, Integer> tracks = new LinkedHashMap<>();
        shown.forEach(each -> tracks.merge(each.track(), 1, Integer::sum));
        List<Column> columns = shown.stream()
                .map(each -> new Column(
                        each.id(),
                        each.name(),
                        focus.map(Curriculum.Exercise::id).equals(Optional.of(each.id()))))
                .toList();
        GridCells cells = new GridCells(shown);
        return new Grid(
                assignment,
                tracks.entrySet().stream()
                        .map(each -> new Track(Texts.of(each.getKey()), each.getValue()))
                        .toList(),
                columns,
                projector ? anonymousRows(learners, cells) : namedRows(learners, cells));
    }

    private static List<Row> namedRows(List<LearnerStatus> learners, GridCells cells) {
        return learners.stream()
                .sorted(Comparator.comparing(each -> each.learner().left()))
                .map(each -> {
                    String flag = flag(each);
                    String text = switch (flag) {
                        case "away" -> Texts.of("away {0}", Wording.duration(each.since(each.lastHeard())));
                        case "left" -> Texts.of("has left");
                        case "hand" -> Texts.of("hand");
                        case "stuck" -> Texts.of("stuck");
                        default -> "";
                    };
                    return new Row(each.learner().identity().id(), each.name(), flag, text, cells.of(each));
                })
                .toList();
    }

    /** Sorted by progress and without flags: the alphabet, or a hand that the room can see, would tell whose row it is. */
    private static List<Row> anonymousRows(List<LearnerStatus> learners, GridCells cells) {
        List<Row> rows = new ArrayList<>();
        learners.stream()
                .filter(each -> !each.learner().left())
                .sorted(Comparator.comparingLong((LearnerStatus each) -> -passed(each))
                        .thenComparing(each -> each.learner().identity().tokenHash()))
                .forEach(each -> rows.add(new Row(rows.size() + 1, "", "", "", cells.of(each))));
        return rows;
    }

    private static long passed(LearnerStatus status) {
        return status.learner().exercises().values().stream()
                .filter(ExerciseProgress::passed)
                .count();
    }

    private static String flag(LearnerStatus status) {
        if (!status.isConnected()) {
            return status.learner().left() ? "left" : "away";
        }
        if (status.learner().hand().isPresent()) {
            return "hand";
        }
        return status.stuckFor().isPresent() ? "stuck" : "";
    }
}
