package quorumbook.repl.workbook;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import quorumbook.labs.kit.Causes;
import quorumbook.lessons.LessonId;

class DrillSeedsTest {
    private static final String DRILL = "zookeeper/missing-server";
    private static final Causes CAUSES =
            Causes.of("a", bench -> {}).or("b", bench -> {}).or("c", bench -> {});

    @Test
    void aCauseThatTheJournalShowsAsSolvedIsSkipped() {
        ProgressSummary progressSummary = ProgressSummary.of(List.of(
                ProgressSummary.entry("opened", DRILL, "2"),
                ProgressSummary.entry("checked", DRILL, "pass"),
                ProgressSummary.entry("opened", DRILL, "3"),
                ProgressSummary.entry("checked", DRILL, "fail")));
        DrillSeeds seeds = new DrillSeeds(CAUSES, progressSummary.passedSeeds(LessonId.of(DRILL)));

        assertThat(CAUSES.drawnBy(seeds.preferringUnsolved(32))).isEqualTo("a");
        assertThat(seeds.preferringUnsolved(31)).isEqualTo(31);
    }

    @Test
    void onceAllAreSolvedAnyMayComeAgain() {
        assertThat(new DrillSeeds(CAUSES, Set.of(0L, 1L, 2L)).preferringUnsolved(32))
                .isEqualTo(32);
    }
}
