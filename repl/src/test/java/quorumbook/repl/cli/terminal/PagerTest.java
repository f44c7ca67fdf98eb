package quorumbook.repl.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class PagerTest {
    @Test
    void aRestOfAFewRowsIsShownWithoutAsking() {
        assertThat(Pager.firstScreen(Collections.nCopies(25, "row"), 80, 23)).isEqualTo(25);
        assertThat(Pager.firstScreen(Collections.nCopies(26, "row"), 80, 23)).isEqualTo(22);
        assertThat(Pager.fitting(Collections.nCopies(46, "row"), 22, 80, 22)).isEqualTo(24);
    }

    @Test
    void emptyRowsMakeRoomSoThatTheTitleStaysInSight() {
        List<String> rows = List.of("title", "", "one", "", "two");

        assertThat(Pager.squeezed(rows, 80, 5)).containsExactly("title", "", "one", "two");
        assertThat(Pager.squeezed(rows, 80, 6)).isEqualTo(rows);
    }
}
