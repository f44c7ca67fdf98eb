package quorumbook.repl.classroom.view;

import java.util.ArrayList;
import java.util.List;
import quorumbook.repl.classroom.room.Curriculum;

/** How many learners are in one state of an exercise. */
public record Share(CellState state, String label, int learners) {

    /** The first share is that of the learners who have passed. */
    static List<Share> allOf(Curriculum.Exercise exercise, List<LearnerStatus> members) {
        List<CellState> states =
                members.stream().map(each -> each.state(exercise)).toList();
        List<Share> shares = new ArrayList<>();
        for (CellState state : List.of(CellState.PASSED, CellState.FAILED, CellState.UNKNOWN, CellState.WORKING)) {
            int count = (int) states.stream().filter(state::equals).count();
            if (count > 0 || state != CellState.UNKNOWN) {
                shares.add(new Share(state, state.label(), count));
            }
        }
        int notStarted = (int) states.stream().filter(each -> !each.isStarted()).count();
        shares.add(new Share(CellState.OPENED, "not started", notStarted));
        return shares;
    }
}
