package quorumbook.repl.input;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class MainMethodTest {
    @Test
    @Timeout(5)
    void aStrangersTextIsReadOnceHoweverManyCommentsBeginInIt() {
        List<String> inputs = new ArrayList<>(List.of("/*".repeat(200_000)));
        MainMethod.call(inputs);
        assertThat(inputs).hasSize(1);
    }
}
