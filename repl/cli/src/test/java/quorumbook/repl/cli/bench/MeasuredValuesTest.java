package quorumbook.repl.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class MeasuredValuesTest {
    @Test
    void aRangeIsShownWithoutItsUnit() {
        MeasuredValues values = new MeasuredValues();
        values.add(Map.of("a", 1.0));
        values.add(Map.of("a", 3.0));

        assertThat(values.format(new Figure("a", "", Unit.MEGABYTES))).isEqualTo("2 MB (1–3)");
    }
}
