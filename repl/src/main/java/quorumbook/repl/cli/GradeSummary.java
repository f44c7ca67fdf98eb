package quorumbook.repl.cli;

import java.nio.file.Path;
import java.util.List;
import quorumbook.labs.kit.Message;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.run.Summary;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;

/** What {@code grade} prints when it has written its files. */
final class GradeSummary {
    private GradeSummary() {}

    static Page.Writing page(GradeJudging.Judged all, GradeOutputs.Written written, Remarks remarks, Path out) {
        List<Scored> current = written.grades().entries().stream()
                .flatMap(entry -> entry.of(written.exercises().current()))
                .toList();
        Page.Writing page = Page.writing()
                .page(Summary.page(current))
                .gap()
                .page(new GradeNotes(written.grades())
                        .totals(written.exercises().totals()))
                .gap();
        if (!all.spent().times().isEmpty()) {
            page.line(Span.faint(Message.of("Time used, summed over all jobs: {0}.", all.spent())))
                    .gap();
        }
        written.files().forEach(file -> page.line(Span.code(file.toString())));
        if (!remarks.lines().isEmpty()) {
            page.line(Span.code(remarks.file().toString()));
        }
        page.line(
                Span.plain("A receipt of each attempt is in "),
                Span.code(out.resolve("receipts").toString()),
                Span.plain("; "),
                Span.code("./quorumbook replay RECEIPT"),
                Span.plain(" judges it again."));
        written.notes().forEach(note -> page.line(Span.warning(note)));
        return page;
    }
}
