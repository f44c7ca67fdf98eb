package quorumbook.repl.classroom.view;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.text.Texts;
import quorumbook.repl.classroom.protocol.ExerciseProgress;
import quorumbook.repl.classroom.room.Curriculum;
import quorumbook.repl.grading.term.Assignment;

/** The table of learners and exercises. Its columns are the exercises of the focused exercise's assignment, or else of its chapter. */
public record Grid(Optional<Assignment> assignment, String chapter, List<Column> columns, List<Row> rows) {
    public record Column(String exercise, String name, boolean inFocus) {}

    /**
     * One learner.
     *
     * @param key identifies the row between updates
     * @param flag "hand" (asks for help), "stuck", "away", "left" or empty
     * @param passed how many exercises of the whole course the learner has passed
     */
    public record Row(int key, String name, String flag, String flagText, long passed, List<GridCells.Cell> cells) {}

    /** The learners must be sorted by name. */
    static Grid of(
            Curriculum curriculum,
            List<LearnerStatus> learners,
            Optional<Curriculum.Exercise> focus,
            Optional<Assignment> assignment,
            boolean projector) {
        String chapter = focus.map(Curriculum.Exercise::chapter).orElse("");
        List<Curriculum.Exercise> shownExercises = curriculum.exercises().stream()
                .filter(each -> assignment
                        .map(currentAssignment -> currentAssignment.exercises().contains(each.id()))
                        .orElse(each.chapter().equals(chapter)))
                .toList();
        List<Column> columns = shownExercises.stream()
                .map(each -> new Column(
                        each.id(),
                        each.name(),
                        focus.map(Curriculum.Exercise::id).equals(Optional.of(each.id()))))
                .toList();
        GridCells cells = new GridCells(shownExercises);
        return new Grid(
                assignment, chapter, columns, projector ? anonymousRows(learners, cells) : namedRows(learners, cells));
    }

    private static List<Row> namedRows(List<LearnerStatus> learners, GridCells cells) {
        return learners.stream()
                .sorted(Comparator.comparing(each -> each.learner().left()))
                .map(each -> {
                    String flag = flag(each);
                    String text = switch (flag) {
                        case "away" -> Texts.of("away {0}", Wording.duration(each.since(each.lastContact())));
                        case "left" -> Texts.of("has left");
                        case "hand" -> Texts.of("hand");
                        case "stuck" -> Texts.of("stuck");
                        default -> "";
                    };
                    return new Row(
                            each.learner().identity().id(), each.name(), flag, text, passed(each), cells.of(each));
                })
                .toList();
    }

    /** Returns rows sorted by progress and without flags, because alphabetical order or a request for help would reveal whose row it is. */
    private static List<Row> anonymousRows(List<LearnerStatus> learners, GridCells cells) {
        List<Row> rows = new ArrayList<>();
        learners.stream()
                .filter(each -> !each.learner().left())
                .sorted(Comparator.comparingLong((LearnerStatus each) -> -passed(each))
                        .thenComparing(each -> each.learner().identity().tokenHash()))
                .forEach(each -> rows.add(new Row(rows.size() + 1, "", "", "", passed(each), cells.of(each))));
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
        if (status.hasRecentHand()) {
            return "hand";
        }
        return status.stuckFor().isPresent() ? "stuck" : "";
    }
}
