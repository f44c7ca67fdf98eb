package quorumbook.repl.classroom.view;

import java.util.ArrayList;
import java.util.List;
import quorumbook.labs.text.Texts;
import quorumbook.repl.classroom.protocol.CheckSummary;
import quorumbook.repl.classroom.room.Curriculum;

/** @param description empty for an exercise that was never opened, which keeps a large grid small */
public record GridCell(String symbol, String cssClass, String description) {
    static List<GridCell> row(LearnerStatus status, List<Curriculum.Exercise> columns) {
        return columns.stream().map(exercise -> of(status, exercise)).toList();
    }

    private static GridCell of(LearnerStatus status, Curriculum.Exercise exercise) {
        CellState state = status.state(exercise);
        boolean isHandedIn = status.learner().handedIn().contains(exercise.id());
        if (state == CellState.NOT_OPENED && !isHandedIn) {
            return new GridCell("", "", "");
        }
        List<String> phrases = new ArrayList<>(List.of(state.label()));
        status.learner().progress(exercise.id()).ifPresent(progress -> {
            phrases.add(Wording.checks(progress.checks()));
            phrases.add(Wording.hints(progress.hints()));
            if (state == CellState.FAILED) {
                progress.lastCheck().orElseThrow().failed().forEach(id -> phrases.add(failure(id)));
            }
        });
        String cssClass = state.cssClass();
        if (isHandedIn) {
            phrases.add("handed in");
            cssClass += " handed-in";
        }
        if (status.isConnected() && status.hasOpen(exercise)) {
            phrases.add("open now");
            cssClass += " open-now";
        }
        return new GridCell(state.symbol(), cssClass, Texts.of("{0}: {1}", exercise.name(), phrases));
    }

    private static String failure(String check) {
        return check.equals(CheckSummary.DOES_NOT_COMPILE) ? Wording.check(check) : Texts.of("fails {0}", check);
    }
}
