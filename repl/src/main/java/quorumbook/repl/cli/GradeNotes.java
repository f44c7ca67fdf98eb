package quorumbook.repl.cli;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.Book;
import quorumbook.repl.grading.gradebook.ClassGrades;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.rubric.Adjustment;
import quorumbook.repl.grading.rubric.Score;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.rubric.Total;
import quorumbook.repl.grading.run.SamePrograms;
import quorumbook.repl.grading.store.Receipt;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;

/** What the teacher is told about the grades at the end of a run. */
record GradeNotes(ClassGrades grades) {
    private static final int MOST_NAMES = 12;

    Page totals(List<Total> totals) {
        return Page.writing()
                .table(
                        List.of("total", "of", "mean", "open", "late", "overridden"),
                        totals.stream().map(this::row).toList())
                .done();
    }

    private List<Span> row(Total total) {
        List<BigDecimal> settled = grades.entries().stream()
                .map(entry -> total.of(entry.results().values()))
                .filter(score -> !score.isForAPerson())
                .map(Score::earned)
                .toList();
        String mean = settled.isEmpty()
                ? ""
                : Score.plain(settled.stream()
                        .reduce(BigDecimal.ZERO, BigDecimal::add)
                        .divide(BigDecimal.valueOf(settled.size()), 2, RoundingMode.HALF_UP));
        return Stream.of(
                        total.name(),
                        Score.plain(grades.max(total.exercises())),
                        mean,
                        Integer.toString(grades.entries().size() - settled.size()),
                        count(total, Adjustment.Flag.LATE),
                        count(total, Adjustment.Flag.OVERRIDDEN))
                .map(Span::plain)
                .toList();
    }

    private String count(Total total, Adjustment.Flag flag) {
        return Long.toString(grades.entries().stream()
                .filter(entry -> entry.of(total.exercises()).anyMatch(each -> each.is(flag)))
                .count());
    }

    List<String> changedSinceOverride() {
        return grades.results().stream()
                .filter(each -> each.is(Adjustment.Flag.CHANGED))
                .map(each -> Message.of(
                        "The submission of {0} for {1} has changed since its line in {2}. The line still counts; edit its points or comment to confirm it, or delete it.",
                        each.result().learner(),
                        each.result().exercise(),
                        each.adjustment().source()))
                .toList();
    }

    /** Compares the versions that count, so a learner's two laptops are no copy. */
    List<String> samePrograms(Book book, Store store) throws IOException {
        List<String> remarks = new ArrayList<>();
        for (LessonId exercise : Exercises.all(book)) {
            List<AttemptResult> judged = grades.entries().stream()
                    .flatMap(entry -> entry.of(List.of(exercise.toString())))
                    .map(Scored::result)
                    .filter(result -> !result.submitted().isEmpty())
                    .toList();
            if (judged.size() > 1) {
                SamePrograms programs = SamePrograms.of(book, exercise);
                for (AttemptResult result : judged) {
                    store.receipt(result.attempt())
                            .flatMap(Receipt::submission)
                            .ifPresent(text -> programs.add(result.learner(), text));
                }
                programs.groups()
                        .forEach(group -> remarks.add(Message.of(
                                "{0}: the programs of {1} are the same apart from comments, layout and names. Their points are unchanged.",
                                exercise, group)));
            }
        }
        return remarks;
    }

    static String some(List<String> names) {
        return names.size() <= MOST_NAMES
                ? String.join(", ", names)
                : Message.of("{0} and {1} more", names.subList(0, MOST_NAMES), names.size() - MOST_NAMES);
    }
}
