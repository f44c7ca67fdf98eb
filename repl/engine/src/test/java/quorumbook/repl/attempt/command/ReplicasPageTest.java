package quorumbook.repl.attempt.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.observe.replica.LogGrid;

class ReplicasPageTest {
    @Test
    void theNewestRecordsFitEightyColumns() {
        List<Long> offsets = LongStream.range(0, 13).boxed().toList();
        Map<Long, LogGrid.Cell> cells = offsets.stream()
                .collect(Collectors.toMap(offset -> offset, offset -> new LogGrid.Cell("value" + offset, 0, false)));
        var row = new LogGrid.Row(NodeId.kafka(1), LogGrid.Status.NOT_IN_SYNC, cells);

        String text = ReplicasPage.of(new LogGrid(offsets, List.of(row), OptionalLong.of(12)))
                .plainText();

        assertThat(text).containsIgnoringWhitespaces("value11:e0 | value12:e0");
        assertThat(text.lines()).allMatch(line -> line.length() <= 80);
    }
}
