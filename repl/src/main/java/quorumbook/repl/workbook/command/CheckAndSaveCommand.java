package quorumbook.repl.workbook.command;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import quorumbook.labs.Verdict;
import quorumbook.labs.kit.Message;
import quorumbook.repl.attempt.Submission;
import quorumbook.repl.attempt.command.CheckCommand;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.attempt.command.Words;
import quorumbook.repl.page.Conversation.Turn;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.GraderLevel;
import quorumbook.repl.workbook.OpenLesson;
import quorumbook.repl.workbook.Workbook;
import quorumbook.repl.workbook.web.BrowserLauncher;

/** {@code /check} at the prompt. It stores a passing attempt, so that it can be handed in from any lesson. */
final class CheckAndSaveCommand implements CommandHandler<Workbook> {
    @Override
    public Reply run(Workbook workbook, Words words) throws Exception {
        if (workbook.openProgram().isEmpty() || CheckCommand.repeatsLastReport(workbook.session(), words)) {
            return withOffer(workbook, checkAndSave(workbook, words, workbook.lesson()::work));
        }
        SavedProgram program = new SavedProgram(workbook);
        Page errors = program.errors();
        if (!errors.isEmpty()) {
            return Reply.failed(errors);
        }
        workbook.session().start();
        String actions = program.actions(false);
        if (!actions.isEmpty()) {
            return Reply.run(actions + "/check " + words.text());
        }
        if (!program.beginCheck()) {
            return Reply.failed(Page.empty());
        }
        // The file may be saved again during the check, and only the checked text has passed.
        return withOffer(
                workbook,
                checkAndSave(
                        workbook, words, () -> Optional.of(workbook.lesson().submission(program.source()))));
    }

    private static Reply withOffer(Workbook workbook, Reply reply) {
        boolean passed = workbook.lesson()
                .session()
                .latestReport()
                .filter(report -> report.outcome() == Verdict.Outcome.PASS)
                .isPresent();
        if (!workbook.screen().isAttended()) {
            return reply;
        }
        if (!passed) {

            Page offer = FailureOffer.make(workbook, BrowserLauncher.hasDesktop());
            return new Reply(reply.page().then(offer), reply.turn(), reply.scripts());
        }
        return Reply.done(reply.page()
                .then(Page.of(Span.faint(
                        workbook.lesson().content().questions().isEmpty()
                                ? "/compare shows other solutions."
                                : "/compare shows other solutions, and /quiz asks a few questions on this lesson."))));
    }

    private static Reply checkAndSave(Workbook workbook, Words words, Callable<Optional<String>> checkedWork)
            throws Exception {
        OpenLesson lesson = workbook.lesson();
        boolean repeats = CheckCommand.repeatsLastReport(lesson.session(), words);
        Reply reply = new CheckCommand().run(lesson.session(), words);
        // An exercise that was solved from another program leaves no work here.
        Optional<String> work = repeats ? Optional.empty() : checkedWork.call();
        if (work.isEmpty()) {
            return reply;
        }
        Page page = reply.page().then(GraderLevel.warning(workbook.book(), lesson.id(), work.get()));
        if (reply.turn() != Turn.DONE) {
            return Reply.failed(page);
        }
        try {
            workbook.solutions().keep(lesson.id(), work.get());
        } catch (IOException e) {
            String message = Message.of(
                    "Your solution could not be saved ({0}). It stays in memory until you exit; /submit writes it to a file.",
                    Submission.why(e));
            workbook.screen().happened(Page.of(Span.warning(message)));
        }
        return Reply.done(page);
    }
}
