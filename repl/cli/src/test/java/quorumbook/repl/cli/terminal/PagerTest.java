package quorumbook.repl.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import quorumbook.repl.page.look.Row;
import quorumbook.repl.page.look.StyledText;
import quorumbook.repl.page.look.TextStyle;

class PagerTest {
    @Test
    void aRestOfAFewRowsIsShownWithoutAsking() {
        assertThat(Pager.firstScreen(Collections.nCopies(25, "row"), 80, 23)).isEqualTo(25);
        assertThat(Pager.firstScreen(Collections.nCopies(26, "row"), 80, 23)).isEqualTo(22);
        assertThat(Pager.countFittingRows(Collections.nCopies(46, "row"), 22, 80, 22))
                .isEqualTo(24);
    }

    @Test
    void emptyRowsMakeRoomSoThatTheTitleStaysInSight() {
        List<String> rows = List.of("title", "", "one", "", "two");

        assertThat(Pager.withoutSurplusEmptyRows(rows, 80, 5)).containsExactly("title", "", "one", "two");
        assertThat(Pager.withoutSurplusEmptyRows(rows, 80, 6)).isEqualTo(rows);
    }

    @Test
    void aStepOfAFigureIsNeverSplitNorPushedOffTheScreen() {
        List<Row> steps = steps(10, 7);

        assertThat(Pager.endOfScreen(steps, 0, 80, 22)).isEqualTo(21);
        assertThat(Pager.endOfRow(steps, 21, 80)).isEqualTo(28);
        assertThat(Pager.endOfScreen(steps(4, 6), 0, 80, 22)).isEqualTo(18);
    }

    @Test
    void aStepThatIsTallerThanTheWindowFillsIt() {
        assertThat(Pager.endOfScreen(steps(2, 30), 0, 80, 22)).isEqualTo(22);
    }

    @Test
    void goingBackStopsAtWholeStepsAndAtTheTop() {
        assertThat(Pager.startOfScreen(steps(10, 7), 42, 80, 22)).isEqualTo(21);
        assertThat(Pager.startOfRow(steps(10, 7), 42)).isEqualTo(35);
        assertThat(Pager.startOfScreen(steps(3, 30), 60, 80, 22)).isEqualTo(30);
        assertThat(Pager.startOfScreen(steps(10, 7), 0, 80, 22)).isZero();
    }

    private static List<Row> steps(int count, int height) {
        return IntStream.rangeClosed(1, count * height)
                .mapToObj(row -> new Row(List.of(new StyledText(TextStyle.PLAIN, "row")), row % height != 0, List.of()))
                .toList();
    }
}
