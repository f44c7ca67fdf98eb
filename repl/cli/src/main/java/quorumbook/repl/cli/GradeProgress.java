package quorumbook.repl.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import quorumbook.repl.batch.GradeListener;
import quorumbook.repl.cli.terminal.ProgressScreen;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.run.Course;
import quorumbook.repl.grading.run.Grading;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;

/** Shows the progress of grading: a line that is redrawn in a terminal, and otherwise a new line every ten seconds. Thread-safe. */
final class GradeProgress implements Grading.Watcher, GradeListener {

    private static final int BAR_WIDTH = 12;
    private static final Duration PRINT_INTERVAL = Duration.ofSeconds(10);

    private final ProgressScreen screen;
    private Duration lastPrinted = Duration.ZERO;

    GradeProgress(ProgressScreen screen) {
        this.screen = screen;
    }

    @Override
    public synchronized void went(Course course) {
        if (screen.isRepainted()) {
            screen.busy(line(course));
        } else if (course.took().minus(lastPrinted).compareTo(PRINT_INTERVAL) >= 0) {
            lastPrinted = course.took();
            screen.busy(plainLine(course));
        }
    }

    @Override
    public void judged(AttemptResult result) {
        if (result.verdict() == Outcome.UNKNOWN) {
            screen.showEvent(Page.of(Span.warning("unknown: "), Span.plain(GradeSummary.describeUnknown(result))));
        }
    }

    @Override
    public <T> T during(String step, Work<T> work) throws IOException {
        return StepProgress.during(screen, step, work);
    }

    @Override
    public void imported(List<String> sentences) {
        sentences.forEach(each -> screen.show(Page.of(Span.plain(each))));
    }

    static void stopped(ProgressScreen screen, Path out) {
        screen.idle();
        screen.show(Page.of(Span.warning(
                "Stopped. What is judged is kept in " + out + "; type the same command to go on from there.")));
    }

    /** Kept short, so that 80 columns also show who is being judged. The bar and the count include the tasks of earlier runs. */
    static String line(Course course) {
        return bar(course) + " " + (course.earlier() + course.done()) + " of " + course.all() + rate(course) + "  "
                + String.join(", ", course.now());
    }

    private static String bar(Course course) {
        int full = course.all() == 0 ? BAR_WIDTH : BAR_WIDTH * (course.earlier() + course.done()) / course.all();
        return "[" + "#".repeat(full) + "-".repeat(BAR_WIDTH - full) + "]";
    }

    private static String plainLine(Course course) {
        String before = course.earlier() == 0 ? "" : " (" + course.earlier() + " of them before)";
        return (course.earlier() + course.done()) + " of " + course.all() + " judged" + before + rate(course);
    }

    private static String rate(Course course) {
        return course.done() == 0
                ? ""
                : String.format(Locale.ROOT, ", %.0f a minute, %s left", course.rate(), time(course.left()));
    }

    static String time(Duration time) {
        return time.toMinutes() >= 2 ? time.toMinutes() + " min" : time.toSeconds() + " s";
    }
}
