package quorumbook.repl.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.Book;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Engine;
import quorumbook.repl.grading.run.NotRun;
import quorumbook.repl.grading.run.Results;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.testing.Checkout;

class RemarksTest {
    private static final Book BOOK = Checkout.BOOK;
    private static final Engine ENGINE = new Engine("0", "3", "4", "3", "processes", "none", "17");

    @TempDir
    private Path out;

    @Test
    void whatWasSaidOfALearnerStaysAsLongAsTheirVerdictsDo() throws IOException {
        keep(
                List.of("ana: Called ana here.", "ben: There are two.", "cleo: It is a link.", "ana, ben: a pair"),
                List.of(),
                "ana",
                "ben",
                "cleo");

        Remarks kept = keep(List.of("ben: All is well."), List.of("ana", "ben"), "ben");

        assertThat(kept.lines()).containsExactly("ana: Called ana here.", "ben: All is well.");
        assertThat(kept.file()).hasContent("ana: Called ana here.\nben: All is well.");
        assertThat(keep(List.of(), List.of("ana", "ben"), "ana", "ben").lines()).isEmpty();
    }

    private Remarks keep(List<String> now, List<String> judged, String... here) throws IOException {
        try (Store store = Store.open(out)) {
            return Remarks.keep(out, store, now, judged(judged), learners(List.of(here)));
        }
    }

    private static List<Intake> learners(List<String> names) {
        return names.stream()
                .map(name -> new Intake(name, Identity.named(name), Map.of(), List.of()))
                .toList();
    }

    private static List<AttemptResult> judged(List<String> names) {
        return WorkPlan.of(
                        learners(names),
                        List.of(LessonId.of("zookeeper/tree")),
                        7,
                        BOOK,
                        new Results(BOOK, ENGINE, Clock.systemUTC()))
                .unjudged()
                .stream()
                .map(NotRun::result)
                .toList();
    }
}
