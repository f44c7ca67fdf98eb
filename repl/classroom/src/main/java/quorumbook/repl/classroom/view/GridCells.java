package quorumbook.repl.classroom.view;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.text.Texts;
import quorumbook.repl.classroom.protocol.CheckSummary;
import quorumbook.repl.classroom.protocol.ExerciseProgress;
import quorumbook.repl.classroom.room.Curriculum;

/**
 * Creates the cells of one grid of learners and exercises. Equal cells are shared, because a large class has thousands of cells, the grid
 * is rendered five times a second, and each translatable text creates a weak reference that the garbage collector must process.
 */
public final class GridCells {
    private static final Cell EMPTY = new Cell("", "", "");

    private final List<Curriculum.Exercise> columns;
    private final Map<CellData, Cell> cache = new HashMap<>();

    /** One cell. Its description is empty for an exercise that was never opened, which keeps the HTML of a large grid small. */
    public record Cell(String symbol, String cssClass, String description) {}

    /** Everything that a cell shows. */
    private record CellData(
            String exercise, CellState state, Optional<Effort> effort, boolean isHandedIn, boolean isOpenNow) {}

    private record Effort(int checks, int hints, List<String> failedChecks) {}

    GridCells(List<Curriculum.Exercise> columns) {
        this.columns = columns;
    }

    List<Cell> of(LearnerStatus status) {
        return columns.stream()
                .map(exercise -> cache.computeIfAbsent(cellData(status, exercise), GridCells::cell))
                .toList();
    }

    private static CellData cellData(LearnerStatus status, Curriculum.Exercise exercise) {
        return new CellData(
                exercise.name(),
                status.state(exercise),
                status.learner().progress(exercise.id()).map(GridCells::effort),
                status.learner().handedIn().contains(exercise.id()),
                status.isConnected() && status.hasOpen(exercise));
    }

    private static Effort effort(ExerciseProgress progress) {
        List<String> failed = progress.lastCheck().map(CheckSummary::failed).orElse(List.of());
        return new Effort(progress.checks(), progress.hints(), failed);
    }

    private static Cell cell(CellData data) {
        CellState state = data.state();
        if (state == CellState.NOT_OPENED && !data.isHandedIn()) {
            return EMPTY;
        }
        List<String> phrases = new ArrayList<>(List.of(state.label()));
        data.effort().ifPresent(effort -> {
            phrases.add(Wording.checks(effort.checks()));
            phrases.add(Wording.hints(effort.hints()));
            if (state == CellState.FAILED) {
                effort.failedChecks().forEach(id -> phrases.add(failure(id)));
            }
        });
        String cssClass = state.cssClass();
        if (data.isHandedIn()) {
            phrases.add("handed in");
            cssClass += " handed-in";
        }
        if (data.isOpenNow()) {
            phrases.add("open now");
            cssClass += " open-now";
        }
        return new Cell(state.symbol(), cssClass, Texts.of("{0}: {1}", data.exercise(), phrases));
    }

    private static String failure(String check) {
        return check.equals(CheckSummary.DOES_NOT_COMPILE) ? Wording.check(check) : Texts.of("fails {0}", check);
    }
}
