package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import quorumbook.labs.Report;
import quorumbook.labs.history.Event;
import quorumbook.repl.classroom.protocol.SharedProgram;
import quorumbook.repl.classroom.view.ProblemView;
import quorumbook.repl.page.failure.FailurePage;
import quorumbook.repl.page.failure.Row;
import quorumbook.repl.page.failure.SourceFile;
import quorumbook.repl.proof.Answer;

/** The failure's page of every recorded wrong answer. */
class RecordedFailurePagesTest {
    private static final int MAX_CHARACTERS = 1_000_000;

    @TestFactory
    Stream<DynamicTest> everyFailedSearchHasAPage() {
        return Answers.sample().stream()
                .filter(answer -> answer.caughtBy().isPresent() && Files.exists(answer.recordingFile()))
                .map(answer -> dynamicTest(answer.id(), () -> check(answer)));
    }

    private static void check(Answer answer) throws IOException {
        Report report = Report.of(answer.lab(), Answers.recording(answer).run().history());
        Optional<FailurePage> page = FailurePage.of(report, SourceFile.of("", answer.text()));
        if (report.history().all(Event.Searched.class).stream().anyMatch(Event.Searched::endedEarly)) {
            assertThat(page).isPresent();
        }
        page.ifPresent(built -> {
            assertThat(built.document()).hasSizeLessThan(MAX_CHARACTERS);
            assertTeacherSeesTheSame(answer, report, built);
            assertSaysOnceWhatWentWrong(built);
            List<Row> rows = built.diagram().rows();
            for (int step = 0; step < rows.size(); step++) {
                assertMarksItsLine(built, rows.get(step));
                assertStateHasTheChildrenThatWereRead(built, step);
            }
        });
    }

    private static void assertSaysOnceWhatWentWrong(FailurePage page) {
        List<Row> rows = page.diagram().rows();
        Row last = rows.get(rows.size() - 1);
        assertThat(page.check().headline()).endsWith(".");
        assertThat(List.of(page.check().expected(), page.check().actual())).noneMatch(String::isBlank);
        if (last.event().orElseThrow() instanceof Event.Called call && call.end() == Event.CallEnd.THREW) {
            assertThat(page.check().actual()).contains(call.value());
            assertThat(rows.subList(0, rows.size() - 1))
                    .flatExtracting(Row::marks)
                    .noneMatch(mark -> mark.text().contains("threw " + call.value()));
        }
    }

    /** Only a part of the history is shared, and it must fit the limit. */
    private static void assertTeacherSeesTheSame(Answer answer, Report report, FailurePage page) {
        SharedProgram.Failure failure = SharedProgram.Failure.of(page.check(), Optional.of(report.history()));
        SharedProgram shared = new SharedProgram(page.exercise(), answer.text(), List.of(), Optional.of(failure));
        assertThat(ProblemView.of(shared).steps()).hasValueSatisfying(seen -> {
            assertThat(seen.diagram().rows()).hasSameSizeAs(page.diagram().rows());
            assertThat(seen.state()).isEqualTo(page.state());
        });
    }

    private static void assertMarksItsLine(FailurePage page, Row row) {
        if (row.source().stream()
                .anyMatch(line -> line.line() > 0 && !line.text().isEmpty())) {
            assertThat(page.source().ids(row.source())).as(row.toString()).isNotEmpty();
        }
    }

    /** The state comes from the server's log, and the reply from the proxy. A write may overtake a reply, so a neighbour may match. */
    private static void assertStateHasTheChildrenThatWereRead(FailurePage page, int step) {
        Event event = page.diagram().rows().get(step).event().orElse(null);
        if (!page.state().isEmpty()
                && event instanceof Event.Requested read
                && read.operation().equals("getChildren")
                && read.ok()
                && read.path().lastIndexOf('/') == 0
                && read.reply().endsWith("]")) {
            String[] names =
                    read.reply().substring(1, read.reply().length() - 1).split(", ");
            assertThat(Stream.of(step, step - 1, step - 2).map(near -> children(page, near)))
                    .as("step %d", step + 1)
                    .contains(Stream.of(names).sorted().toList().toString());
        }
    }

    private static String children(FailurePage page, int step) {
        return page.state().stream()
                .filter(shown -> shown.isAt(step) && shown.item().depth() == 1)
                .map(shown -> shown.item().name())
                .sorted()
                .toList()
                .toString();
    }
}
