package quorumbook.repl.grade;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobsTest {
    private static final int A_CLASS = 300;
    private static final long PLENTY = 100;

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 1", "3, 1", "8, 4"})
    void leavesAProcessorToEachSpareWhereServersAreSpoilt(int processors, int spoiling) {
        assertThat(Jobs.usual(A_CLASS, processors, PLENTY)).isEqualTo(new Jobs(processors, true, spoiling));
    }

    @Test
    void leavesNoneToSparesThatTheMemoryDoesNotHold() {
        assertThat(Jobs.usual(A_CLASS, 8, 6)).isEqualTo(new Jobs(6, false, 6));
    }

    @Test
    void judgesAllAtOnceAndWithoutSparesIfThereIsAJobForEach() {
        assertThat(Jobs.usual(8, 8, PLENTY)).isEqualTo(new Jobs(8, false, 8));
    }

    @Test
    void hasOneJobHoweverSmallTheMemory() {
        assertThat(Jobs.usual(A_CLASS, 2, 0)).isEqualTo(new Jobs(1, false, 1));
    }

    @Test
    void takesANumberThatWasAskedForAtItsWord() {
        assertThat(Jobs.asked(8, A_CLASS, PLENTY)).isEqualTo(new Jobs(8, true, 8));
    }
}
