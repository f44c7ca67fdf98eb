package quorumbook.repl.attempt;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import quorumbook.labs.kafka.acks.Acks;
import quorumbook.labs.zookeeper.lock.Lock;
import quorumbook.labs.zookeeper.nodekinds.NodeKinds;

class SubmissionTest {
    private static final Map<String, String> GIVEN =
            Map.of("app", "/shop-4f2a", "apple", "red-77", "n", "3", "port", "2181");

    @Test
    void aNameStandsForItsValue() {
        assertThat(Submission.particular("zk create $app/x ${apple}", GIVEN))
                .isEqualTo("zk create /shop-4f2a/x red-77");
    }

    @Test
    void aLongerNameIsNotCutByAShorter() {
        assertThat(Submission.particular("zk get $apple $app", GIVEN)).isEqualTo("zk get red-77 /shop-4f2a");
    }

    @Test
    void whatIsNotGivenStaysAsItIs() {
        assertThat(Submission.particular("zk create /a $price", GIVEN)).isEqualTo("zk create /a $price");
    }

    @Test
    void whereQuestionsAreAnsweredTheDrawThatTheyAreAboutIsKnown() {
        String submission = "// zookeeper/node-kinds, answered for draw 42\n/predict after-delete 9\n";
        assertThat(Submission.draw(new NodeKinds(), submission)).hasValue(42);
        assertThat(Submission.draw(new NodeKinds(), "\uFEFF" + submission.replace("\n", "\r\n")))
                .hasValue(42);
        assertThat(Submission.draw(new NodeKinds(), "/predict after-delete 9\n"))
                .isEmpty();
        assertThat(Submission.draw(new Acks(), submission)).isEmpty();
    }

    @Test
    void nobodyChoosesTheFaultsOfAnExerciseThatAsksNothing() {
        assertThat(Submission.draw(new Lock(), "// zookeeper/lock, answered for draw 42\n"))
                .isEmpty();
    }
}
