package quorumbook.repl.grading.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;
import quorumbook.lessons.LessonId;

class AfterAnOutageTest {
    private static final LessonId TREE = LessonId.of("zookeeper/tree");

    private final Pretended pretended = new Pretended();
    private final Deque<Boolean> looks = new ArrayDeque<>(List.of(false, true));

    @Test
    void aSecondTryBeginsWhenServersCanBeHadAgain() throws Exception {
        try (Examining examiner = new AfterAnOutage(pretended.hire(), this::look)) {
            examiner.examineAfresh(TREE, "right", 7);
        }
        assertThat(looks).isEmpty();
        assertThat(pretended.examined).containsExactly("zookeeper/tree right fresh");
        assertThat(pretended.closed).isEqualTo(1);
    }

    @Test
    void aFirstTryWaitsForNothing() throws Exception {
        try (Examining examiner = new AfterAnOutage(pretended.hire(), this::look)) {
            examiner.examine(TREE, "right", 7);
        }
        assertThat(looks).hasSize(2);
    }

    private boolean look() {
        assertThat(pretended.examined).isEmpty();
        return looks.remove();
    }
}
