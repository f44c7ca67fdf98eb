package quorumbook.repl.workbook.command;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.Check;
import quorumbook.labs.Report;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Desk;

/** Climbs the ladder of hints of the check that failed, a rung at a time. */
final class HintCommand implements Command {
    private final Map<String, Integer> climbed = new HashMap<>();

    @Override
    public String name() {
        return "hint";
    }

    @Override
    public String usage() {
        return "/hint";
    }

    @Override
    public String about() {
        return "show the next hint for the first failed check";
    }

    @Override
    public Reply run(Desk desk, Words words) throws Exception {
        Optional<String> check = desk.latestReport()
                .map(HintCommand::firstFailed)
                .orElseGet(() -> desk.exercise().checks().stream()
                        .filter(each -> !each.isSafety())
                        .map(Check::id)
                        .findFirst());
        if (check.isEmpty()) {
            return Reply.done(Page.of(Span.good("Nothing failed in the last check, so there is no hint.")));
        }
        List<String> ladder = desk.lesson().hints(check.get());
        String key = desk.lesson().id() + " " + desk.given().seed() + " " + check.get();
        int rung = climbed.getOrDefault(key, 0);
        if (rung >= ladder.size()) {
            return Reply.done(Page.of(Span.plain("There are no more hints for this check. /answer shows a solution.")));
        }
        climbed.put(key, rung + 1);
        desk.note("hint", check.get() + " " + (rung + 1));
        desk.classroom().progress().hinted(desk.lesson().id());
        String which = "hint " + (rung + 1) + " of " + ladder.size() + ", " + check.get();
        return Reply.done(Page.writing()
                .line(Span.faint(which))
                .markdown(ladder.get(rung))
                .done());
    }

    private static Optional<String> firstFailed(Report report) {
        return Verdicts.failed(report).stream().findFirst();
    }
}
