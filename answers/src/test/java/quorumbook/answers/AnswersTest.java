package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import quorumbook.labs.catalogue.Catalogue;

class AnswersTest {
    @Test
    void theExercisesThatAreNamedAreProvedAndAllIfNoneIs() {
        assertThat(Answers.labs("kafka/acks,zookeeper/tree"))
                .extracting(lab -> lab.id().toString())
                .containsExactly("zookeeper/tree", "kafka/acks");
        assertThat(Answers.labs("")).isEqualTo(Catalogue.labs());
    }

    @Test
    void aMisspeltExerciseIsNotProvedByProvingNothing() {
        assertThatThrownBy(() -> Answers.labs("zookeeper/tere"))
                .hasMessageContaining("zookeeper/tere")
                .hasMessageContaining("zookeeper/tree");
    }
}
