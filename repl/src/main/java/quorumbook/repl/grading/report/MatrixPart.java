package quorumbook.repl.grading.report;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import quorumbook.repl.grading.report.Gradebook.Exercise;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.CheckResult;
import quorumbook.repl.grading.rubric.Score;
import quorumbook.repl.grading.rubric.Scored;

/** The table of learners and exercises: its head and its names stay while it scrolls. */
final class MatrixPart {
    /** As many exercises fit on a desktop screen with their verdicts in words. More of them get narrow columns. */
    private static final int SIDE_BY_SIDE = 14;

    private final Gradebook book;
    private final UnaryOperator<String> pages;

    MatrixPart(Gradebook book, UnaryOperator<String> pages) {
        this.book = book;
        this.pages = pages;
    }

    void writeTo(Html html) {
        html.open("section", "aria-labelledby", "learners")
                .element("h2", "Learners and exercises", "id", "learners", "tabindex", "-1");
        legend(html);
        boolean fits = book.exercises().size() <= SIDE_BY_SIDE;
        html.open(
                        "div",
                        "class",
                        fits ? "matrix fits" : "matrix dense",
                        "tabindex",
                        "0",
                        "role",
                        "region",
                        "aria-labelledby",
                        "learners")
                .open("table");
        head(html);
        html.open("tbody").line();
        book.learners().forEach(learner -> row(html, learner));
        html.close().close().close().close().line();
    }

    private void legend(Html html) {
        html.open("ul", "class", "signs");
        for (Standing standing : Gradebook.shown(book.tally())) {
            html.open("li");
            standing.badge(html);
            html.text(" " + standing.meaning()).close();
        }
        html.close().line();
        html.element(
                        "p",
                        "Numbers beside a verdict are points. Where a person has to look first, they are open, and so is "
                                + "the sum.",
                        "class",
                        "about")
                .line();
    }

    private void head(Html html) {
        html.open("thead").open("tr");
        html.element("th", "Learner", "scope", "col", "rowspan", "2", "class", "who");
        book.tracks()
                .forEach((track, exercises) -> html.element(
                        "th",
                        track,
                        "scope",
                        "colgroup",
                        "class",
                        "track",
                        "colspan",
                        String.valueOf(exercises.size())));
        html.element("th", "Passed", "scope", "col", "rowspan", "2", "class", "number")
                .element("th", "Points", "scope", "col", "rowspan", "2", "class", "number")
                .close()
                .line()
                .open("tr");
        inTracks((exercise, first) -> html.open("th", "scope", "col", "class", "exercise" + first)
                .element("a", exercise.name(), "href", "#" + exercise.anchor(), "title", exercise.title())
                .close());
        html.close().line().open("tr", "class", "passed").element("th", "Passed", "scope", "row", "class", "who");
        inTracks((exercise, first) -> html.open("td", "class", first.strip())
                .element("span", share(book.tally(exercise), book.learners().size()))
                .close());
        html.element(
                        "td",
                        share(
                                book.tally(),
                                book.learners().size() * book.exercises().size()),
                        "class",
                        "number")
                .element("td", "of " + Score.plain(book.mostPoints()), "class", "number")
                .close()
                .close()
                .line();
    }

    private interface Cell {
        void write(Exercise exercise, String first);
    }

    /** Cells in their order; where a track begins, the class says so. */
    private void inTracks(Cell cell) {
        for (List<Exercise> track : book.tracks().values()) {
            for (Exercise exercise : track) {
                cell.write(exercise, exercise.equals(track.get(0)) ? " first" : "");
            }
        }
    }

    private static String share(Map<Standing, Integer> tally, int all) {
        return tally.getOrDefault(Standing.PASS, 0) + "/" + all;
    }

    private void row(Html html, String learner) {
        String name = book.name(learner);
        html.open("tr").open("th", "scope", "row", "class", "who", "title", Plain.cut(name, 200));
        ClassPage.learner(html, name, pages.apply(learner));
        if (!name.equals(learner)) {
            html.text(" ").element("bdi", Plain.cut(learner, 80), "class", "key");
        }
        html.close();
        inTracks((exercise, first) -> cell(html, learner, exercise, first));
        Score score = book.score(learner);
        html.element("td", share(book.tally(learner), book.exercises().size()), "class", "number")
                .element("td", score.shortly(), "class", "number", "title", score.sentence())
                .close()
                .line();
    }

    private void cell(Html html, String learner, Exercise exercise, String first) {
        Standing standing = book.standing(learner, exercise);
        html.open("td", "class", standing.look() + first);
        book.scored(learner, exercise)
                .ifPresentOrElse(result -> result(html, exercise, result), () -> standing.writeTo(html));
        html.close();
    }

    private void result(Html html, Exercise exercise, Scored result) {
        String learner = result.result().learner();
        Standing standing = Standing.of(result.result().verdict());
        Score score = Score.of(result);
        html.open(
                "a",
                "href",
                pages.apply(learner) + "#" + exercise.anchor(),
                "title",
                said(result.result()) + "; " + score.sentence(),
                "aria-label",
                standing.word() + ": " + Plain.cut(book.name(learner), 80) + ", " + exercise.id());
        standing.writeTo(html);
        if (!score.isForAPerson()) {
            html.text(" ").element("span", score.shortly(), "class", "points");
        }
        html.close();
    }

    /** What is shown where the pointer rests; the same is on the learner's page. */
    private static String said(AttemptResult result) {
        String failed = WrongAnswers.failed(result).map(CheckResult::id).collect(Collectors.joining(", "));
        return result.exercise() + (failed.isEmpty() ? "" : ": " + failed);
    }
}
