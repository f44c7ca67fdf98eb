package quorumbook.repl.workbook;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.LabId;
import quorumbook.labs.catalogue.Catalogue;
import quorumbook.lessons.LessonId;
import quorumbook.repl.page.CapturingScreen;

class IdePassesTest {
    @TempDir
    Path folder;

    @Test
    void anOpenWorkbookCountsAPassOnceAndStaysAtItsLesson() throws IOException {
        Journal journal = Journal.at(folder.resolve("progress.journal"));
        LearnerProgress progress = LearnerProgress.of(Optional.of(journal), new CapturingScreen("unused"));
        progress.write("opened", LessonId.of("zookeeper/tree"), "7");

        IdePasses.record(journal, Catalogue.of(LabId.of("zookeeper/lock")), 7, "int a;");
        progress.summary();

        ProgressSummary.Lesson passed =
                new ProgressSummary.Lesson(Position.START, 0, ProgressSummary.LessonStatus.PASSED, 1, 0);
        assertThat(progress.summary().lesson("zookeeper/lock")).contains(passed);
        assertThat(ProgressSummary.of(journal.read()).lesson("zookeeper/lock")).contains(passed);
        assertThat(ProgressSummary.of(journal.read()).latestLesson()).contains("zookeeper/tree");
    }
}
