package quorumbook.repl.workbook.command;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.timeline.Moment;
import quorumbook.repl.page.timeline.Timeline;
import quorumbook.repl.workbook.Desk;
import quorumbook.repl.workbook.GraderLevel;

/** Judges the cluster as it is now. */
final class CheckCommand implements Command {
    @Override
    public String name() {
        return "check";
    }

    @Override
    public String usage() {
        return "/check [details]";
    }

    @Override
    public String about() {
        return "check your solution to this exercise";
    }

    @Override
    public Reply run(Desk desk, Words words) throws Exception {
        boolean details = words.first().equals("details");
        if (details && desk.latestReport().isPresent()) {
            Report latest = desk.latestReport().orElseThrow();
            return Reply.done(Verdicts.page(latest, moments(desk, latest)));
        }
        Report report = desk.check();
        Page page = details || !desk.screen().isAttended()
                ? Verdicts.page(report, moments(desk, report))
                : Verdicts.brief(report, moments(desk, report));
        page = Measurements.of(desk.lab(), report).then(page);
        // Empty if an untrusted submission is being graded, or the exercise was solved from elsewhere.
        Optional<String> solution = desk.languages().areTrusted() ? Submission.ofWork(desk) : Optional.empty();
        if (solution.isPresent()) {
            page = page.then(GraderLevel.warning(desk.book(), desk.lesson().id(), solution.get()));
        }
        if (report.outcome() != Verdict.Outcome.PASS) {
            return Reply.failed(page);
        }
        solution.ifPresent(text -> keepSolution(desk, text));
        return Reply.done(page);
    }

    /** So that it can be handed in when another exercise is open. */
    private static void keepSolution(Desk desk, String solution) {
        try {
            desk.solutions().keep(desk.lesson().id(), solution);
        } catch (IOException e) {
            desk.screen()
                    .happened(Page.of(Span.warning("Your solution could not be saved (" + Submission.why(e)
                            + "). It stays in memory until you exit; /submit writes it to a file.")));
        }
    }

    /** The moments of the timeline in which a claim broke. The timeline is built only if a check points to one. */
    private static Function<Report.Judged, List<Integer>> moments(Desk desk, Report report)
            throws InterruptedException {
        if (report.judged().stream().allMatch(each -> report.evidence(each).isEmpty())) {
            return judged -> List.of();
        }
        Timeline timeline = Timelines.of(desk);
        return judged -> report.evidence(judged).stream()
                .flatMap(event -> timeline.momentOf(event).stream())
                .map(Moment::number)
                .distinct()
                .sorted()
                .toList();
    }
}
