package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import quorumbook.answers.Submissions.Submission;
import quorumbook.labs.Verdict.Outcome;

class TurnTest {
    private static final List<Submission> ALL = List.of(
            one("answer", Outcome.PASS, null), one("nothing", Outcome.FAIL, null), wrong("a"), wrong("b"), wrong("c"));

    @Test
    void withoutATurnEverythingIsProvedEverywhere() {
        Turn none = new Turn(Optional.empty());

        assertThat(none.in("processes", ALL)).isEqualTo(ALL);
        assertThat(none.in("containers", ALL)).isEqualTo(ALL);
    }

    @Test
    void eachWrongAnswerIsProvedInOneRuntimeAndNextTimeInTheOther() {
        assertThat(names(6, "processes")).containsExactly("answer", "nothing", "a", "c");
        assertThat(names(6, "containers")).containsExactly("answer", "nothing", "b");
        assertThat(names(7, "processes")).containsExactly("answer", "nothing", "b");
        assertThat(names(7, "containers")).containsExactly("answer", "nothing", "a", "c");
    }

    @Test
    void eachFurtherRightAnswerIsProvedInOneRuntime() {
        Submission one = one("answer-by-code", Outcome.PASS, null);
        Submission other = one("answer-by-hand", Outcome.PASS, null);
        Turn turn = new Turn(Optional.of(0));

        assertThat(turn.in("processes", List.of(one, other))).containsExactly(one);
        assertThat(turn.in("containers", List.of(one, other))).containsExactly(other);
    }

    private static List<String> names(int turn, String runtime) {
        return new Turn(Optional.of(turn))
                .in(runtime, ALL).stream().map(Submission::name).toList();
    }

    private static Submission wrong(String name) {
        return one(name, Outcome.FAIL, "a-check");
    }

    private static Submission one(String name, Outcome due, @Nullable String check) {
        return new Submission(name, "", 1, due, Optional.ofNullable(check), Optional.empty(), false);
    }
}
