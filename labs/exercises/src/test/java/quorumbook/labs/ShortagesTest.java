package quorumbook.labs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.history.History;
import quorumbook.labs.machine.Resource;
import quorumbook.labs.machine.Resources;
import quorumbook.labs.machine.Shortage;
import quorumbook.labs.zookeeper.tree.Tree;

class ShortagesTest {
    @Test
    void aHistoryWithAShortageIsUnknownAndSaysWhatToChange(@TempDir Path state) {
        Lab lab = new Tree();
        Shortage shortage =
                Resources.of(state).findShortage(Resource.DISK, Long.MAX_VALUE).orElseThrow();

        Report report =
                Report.of(lab, Shortages.withShortage(new History(lab.given(1), List.of()), Instant.EPOCH, shortage));

        assertThat(report.outcome()).isEqualTo(Verdict.Outcome.UNKNOWN);
        assertThat(report.judged().get(0).verdict().toString())
                .contains("too full", "QUORUMBOOK_STATE")
                .doesNotContain("/check", state.toString());
    }
}
