package quorumbook.repl.cli;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.labs.machine.Platform;
import quorumbook.lessons.LessonId;
import quorumbook.repl.batch.GradeRun;
import quorumbook.repl.batch.PointChanges;
import quorumbook.repl.grading.format.VerdictTable;
import quorumbook.repl.grading.gradebook.ClassGrades;
import quorumbook.repl.grading.gradebook.GradebookFormat;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.rubric.Adjustment;
import quorumbook.repl.grading.rubric.Score;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.rubric.Total;
import quorumbook.repl.grading.run.Spent;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;

/** What {@code grade} prints when it has written its files. */
final class GradeSummary {
    private static final List<String> HEADER = List.of("exercise", "pass", "fail", "unknown", "skipped");
    private static final int MOST = 10;
    private static final int SMALL_CLASS = 30;

    /** The points of more exercises would not fit in 80 columns. */
    private static final int MOST_COLUMNS = 3;

    private GradeSummary() {}

    static Page page(GradeRun.Finished run, Path out, boolean isServed) {
        ClassGrades grades = run.scores().grades();
        GradebookFormat.Exercises exercises = run.scores().exercises();
        List<Scored> current = grades.entries().stream()
                .flatMap(entry -> entry.of(exercises.current()))
                .toList();
        List<List<Span>> totals =
                exercises.totals().stream().map(total -> row(grades, total)).toList();
        Page.Writing page = Page.writing();
        PointChanges changes = run.scores().changes();
        changes.sentences().forEach(each -> page.line(Span.warning(each)));
        page.gap().page(verdicts(current)).gap();
        page.table(List.of("total", "of", "mean", "open", "late", "overridden"), totals);
        if (exercises.assignments().isEmpty()) {
            page.line(Span.faint("assigned: the sum of the exercises in the report"));
        }
        page.line(Span.faint("open: learners whose points are not final until you set them or grade again"))
                .line(Span.faint("late, overridden: submissions that were late, or whose points you have set"))
                .gap();
        Spent spent = run.judged().spent();
        if (grades.entries().size() <= SMALL_CLASS) {
            page.page(points(grades, exercises)).gap();
        } else if (!spent.times().isEmpty()) {
            page.line(Span.faint(Message.of("Time used, summed over all jobs: {0}.", spent)))
                    .gap();
        }
        run.written().files().stream().skip(1).forEach(file -> page.line(Span.code(file.toString())));
        if (!run.scores().allRemarks().isEmpty()) {
            page.line(Span.code(run.remarks().file().toString()));
        }
        page.line(
                Span.plain("A receipt of each attempt is in "),
                Span.code(out.resolve("receipts").toString()),
                Span.plain("; "),
                Span.code(Platform.LAUNCHER + " replay RECEIPT"),
                Span.plain(" judges it again."));
        run.written().notes().forEach(note -> page.line(Span.warning(note)));
        run.stale().left().ifPresent(remark -> page.line(Span.plain(remark)));
        run.stale().overtaken().ifPresent(remark -> page.line(Span.warning(remark)));
        // The tables may have pushed the beginning off the screen.
        Stream.of(
                        changes.differences().stream().findFirst(),
                        changes.losses().stream().findFirst(),
                        changes.advice())
                .flatMap(Optional::stream)
                .forEach(each -> page.line(Span.warning(each)));
        if (isServed) {
            return page.done();
        }

        page.gap().line(Span.plain("To correct points and write comments, repeat this command with --web."));
        run.written().files().stream()
                .filter(file -> file.toString().endsWith(".xlsx"))
                .findFirst()
                .ifPresentOrElse(
                        file -> page.line(Span.plain("Open the points in a spreadsheet: "), Span.code(file.toString())),
                        () -> page.line(Span.plain("For a spreadsheet of the points, add --format xlsx.")));
        return page.line(
                        Span.plain("Open the report in a browser: "),
                        Span.code(run.written().files().get(0).toString()))
                .done();
    }

    private static Page points(ClassGrades grades, GradebookFormat.Exercises exercises) {
        List<Total> columns = new ArrayList<>();
        if (exercises.current().size() <= MOST_COLUMNS && exercises.totals().size() == 1) {
            exercises
                    .current()
                    .forEach(id -> columns.add(new Total(LessonId.of(id).name(), List.of(id))));
        }
        columns.addAll(exercises.totals());
        List<List<Span>> rows = grades.entries().stream()
                .map(entry -> Stream.concat(
                                Stream.of(entry.name()),
                                columns.stream()
                                        .map(column -> column.of(entry.results().values())
                                                .share()))
                        .map(Span::plain)
                        .toList())
                .toList();
        List<String> header = Stream.concat(
                        Stream.of("learner"), columns.stream().map(Total::name))
                .toList();
        return Page.writing().table(header, rows).done();
    }

    private static Page verdicts(List<Scored> scored) {
        List<AttemptResult> results = scored.stream().map(Scored::result).toList();
        Map<String, List<AttemptResult>> exercises = results.stream()
                .collect(Collectors.groupingBy(AttemptResult::exercise, TreeMap::new, Collectors.toList()));
        List<List<Span>> rows = new ArrayList<>();
        exercises.forEach((exercise, each) -> rows.add(row(exercise, each)));
        if (exercises.size() > 1) {
            rows.add(row("all", results));
        }
        Page.Writing page = Page.writing().table(HEADER, rows);
        List<AttemptResult> unknown = scored.stream()
                .filter(Scored::isForAPerson)
                .map(Scored::result)
                .filter(result -> result.verdict() == Outcome.UNKNOWN)
                .sorted(Comparator.comparing(AttemptResult::learner).thenComparing(AttemptResult::exercise))
                .toList();
        if (!unknown.isEmpty()) {
            page.gap().line(Span.warning("Submissions to read, because their points are open; nobody is charged:"));
            unknown.stream().limit(MOST).forEach(result -> page.indented(4, Span.plain("  " + words(result))));
            if (unknown.size() > MOST) {
                page.line(Span.plain("  and " + (unknown.size() - MOST) + " more, in " + VerdictTable.FILE));
            }
        }
        return page.done();
    }

    /** One unknown, in a line: whose, in what, and why. */
    static String words(AttemptResult result) {
        String why = result.trouble()
                .orElseGet(() -> result.checks().stream()
                        .filter(check -> check.verdict() == Outcome.UNKNOWN)
                        .map(check -> check.id() + ": " + check.why())
                        .findFirst()
                        .orElse("not all of its checks were made"));
        return result.learner() + ", " + result.exercise() + ": " + why;
    }

    private static List<Span> row(String name, List<AttemptResult> results) {
        return List.of(
                Span.plain(name),
                count(results, Outcome.PASS),
                count(results, Outcome.FAIL),
                count(results, Outcome.UNKNOWN),
                count(results, Outcome.SKIPPED));
    }

    private static Span count(List<AttemptResult> results, Outcome outcome) {
        long count =
                results.stream().filter(result -> result.verdict() == outcome).count();
        return count == 0 ? Span.faint("0") : Span.plain(Long.toString(count));
    }

    private static List<Span> row(ClassGrades grades, Total total) {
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
                        count(grades, total, Adjustment.Flag.LATE),
                        count(grades, total, Adjustment.Flag.OVERRIDDEN))
                .map(Span::plain)
                .toList();
    }

    private static String count(ClassGrades grades, Total total, Adjustment.Flag flag) {
        return Long.toString(grades.entries().stream()
                .flatMap(entry -> entry.of(total.exercises()))
                .filter(each -> each.is(flag))
                .count());
    }
}
