package quorumbook.repl.workbook;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressSummaryTest {
    private static Journal.Entry entry(String kind, String words) {
        return ProgressSummary.entry(kind, "zookeeper/tree", words);
    }

    private static ProgressSummary.Lesson after(Journal.Entry... entries) {
        return ProgressSummary.of(List.of(entries)).lesson("zookeeper/tree").orElseThrow();
    }

    @Test
    void nobodyKnowsALessonThatWasNeverOpened() {
        assertThat(ProgressSummary.of(List.of()).lesson("zookeeper/tree")).isEmpty();
        assertThat(ProgressSummary.of(List.of()).latestLesson()).isEmpty();
    }

    @Test
    void aSolvedLessonStaysSolvedWhenItIsTriedAgain() {
        ProgressSummary.Lesson lesson = after(entry("checked", "pass"), entry("checked", "fail"), entry("skipped", ""));
        assertThat(lesson.status()).isEqualTo(ProgressSummary.LessonStatus.PASSED);
        assertThat(lesson.tries()).isEqualTo(2);
    }

    @Test
    void theLastSeedAndPositionAreKept() {
        ProgressSummary.Lesson lesson = after(entry("opened", "42"), entry("position", "3"), entry("opened", "-7"));
        assertThat(lesson.seed()).isEqualTo(-7);
        assertThat(lesson.position()).isEqualTo("3");
    }

    @Test
    void wordsThatAreNoNumberChangeNothing() {
        assertThat(after(entry("opened", "2"), entry("opened", "two")).seed()).isEqualTo(2);
    }
}
