package quorumbook.repl.grading.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JobsTest {
    private static final int A_CLASS = 300;
    private static final long PLENTY = 100;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 8})
    void usesEveryProcessorByDefault(int processors) {
        assertThat(Jobs.byDefault(A_CLASS, processors, PLENTY)).isEqualTo(new Jobs(processors, true));
    }

    @Test
    void hasNoSparesThatTheMemoryDoesNotHold() {
        assertThat(Jobs.byDefault(A_CLASS, 8, 6)).isEqualTo(new Jobs(6, false));
    }

    @Test
    void judgesAllAtOnceAndWithoutSparesIfThereIsAJobForEach() {
        assertThat(Jobs.byDefault(8, 8, PLENTY)).isEqualTo(new Jobs(8, false));
    }

    @Test
    void hasOneJobHoweverSmallTheMemory() {
        assertThat(Jobs.byDefault(A_CLASS, 2, 0)).isEqualTo(new Jobs(1, false));
    }

    @Test
    void takesANumberThatWasAskedForAtItsWord() {
        assertThat(Jobs.requested(8, A_CLASS, PLENTY)).isEqualTo(new Jobs(8, true));
    }
}
