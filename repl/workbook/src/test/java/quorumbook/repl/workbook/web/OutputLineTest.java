package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import quorumbook.repl.page.look.TextStyle;

class OutputLineTest {
    private static boolean isTableRow(String printed) {
        return ((OutputLine.Text) OutputLine.printed(TextStyle.PLAIN, printed)).isTableRow();
    }

    @Test
    void onlyLinesWithColumnsAreKeptFromWrapping() {
        assertThat(isTableRow("\tTopic: a\tPartition: 0\tLeader: 1")).isFalse();
        assertThat(isTableRow("billing   0   5")).isTrue();
        assertThat(isTableRow("Topic: a\tPartitionCount: 3\tConfigs: min.insync.replicas=2"))
                .isFalse();
        assertThat(isTableRow("12:00:01 INFO  The server has started")).isFalse();
    }

    @Test
    void aPathWithAHyphenIsOnePart() {
        assertThat(new Piece(TextStyle.PLAIN, "Created /shop/apples-1dfa - done", false).aroundHyphenatedWords())
                .containsExactly("Created ", "/shop/apples-1dfa", " - done");
    }
}
