package quorumbook.repl.workbook.command;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.Check;
import quorumbook.labs.Report;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.RequiredMethods;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.attempt.command.Verdicts;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Workbook;
import quorumbook.repl.workbook.program.LearnerProgram;

/** Shows the next hint for the check that failed. Each use of {@code /hint} reveals one more hint. */
final class HintCommand implements CommandHandler<Workbook> {
    private final Map<String, Integer> hintsShown = new HashMap<>();

    @Override
    public Reply run(Workbook workbook, CommandArguments arguments) throws Exception {
        Page errors = workbook.openProgram()
                .filter(LearnerProgram::hasOwnCode)
                .map(any -> new SavedProgram(workbook).errors())
                .orElse(Page.empty());
        if (!errors.isEmpty()) {
            return Reply.done(errors);
        }
        Optional<String> check = workbook.session()
                .latestReport()
                .map(HintCommand::firstFailed)
                .orElseGet(() -> workbook.session().exercise().checks().stream()
                        .filter(each -> !each.isSafety())
                        .map(Check::id)
                        .findFirst());
        if (check.isEmpty()) {
            return Reply.done(Page.of(Span.good("Nothing failed in the last check, so there is no hint.")));
        }
        if (workbook.session()
                .latestReport()
                .map(Report::history)
                .filter(RequiredMethods::wereNotCallable)
                .isPresent()) {
            return Reply.done(
                    Page.of(
                            Span.plain(
                                    "The last check could not call your program. Correct the error that it showed, then type /check.")));
        }
        List<String> hints = workbook.lesson().content().hints(check.get());
        String key = workbook.lesson().id() + " " + workbook.session().given().seed() + " " + check.get();
        int index = hintsShown.getOrDefault(key, 0);
        if (index >= hints.size()) {
            return Reply.done(Page.of(Span.plain("There are no more hints for this check. /answer shows a solution.")));
        }
        hintsShown.put(key, index + 1);
        workbook.lesson().note("hint", check.get() + " " + (index + 1));
        workbook.classroom().progress().hinted(workbook.lesson().id());
        String heading = workbook.screen().isInputFromLivePage()
                ? Message.of("hint {0} of {1}", index + 1, hints.size())
                : Message.of("hint {0} of {1}, {2}", index + 1, hints.size(), check.get());
        return Reply.done(Page.builder()
                .page(index == 0 ? exceptionNote(workbook, check.get()) : Page.empty())
                .line(Span.faint(heading))
                .markdown(hints.get(index))
                .build());
    }

    /** A note if the program threw an exception. The lesson's hints are about the check's claim, and do not explain that failure. */
    private static Page exceptionNote(Workbook workbook, String check) {
        return workbook.session().latestReport().stream()
                .flatMap(report -> report.judged().stream()
                        .filter(judged -> judged.check().id().equals(check))
                        .flatMap(judged -> Verdicts.callThatThrew(report, judged).stream()))
                .findFirst()
                .map(call -> Page.of(Span.plain(Message.of(
                        "Start with the exception that ended {0}: /check details shows its line and the steps before it. The hints below are about the rest of this check.",
                        call.method()))))
                .orElse(Page.empty());
    }

    private static Optional<String> firstFailed(Report report) {
        return Verdicts.failedCheckIds(report).stream().findFirst();
    }
}
