package quorumbook.repl.workbook.command;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import quorumbook.labs.ExtendedCheck;
import quorumbook.labs.LabChecks;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict;
import quorumbook.labs.kit.Message;
import quorumbook.repl.attempt.LearnerFiles;
import quorumbook.repl.attempt.command.CheckCommand;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.attempt.command.Verdicts;
import quorumbook.repl.input.ParsedInput;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.GraderWarnings;
import quorumbook.repl.workbook.OpenLesson;
import quorumbook.repl.workbook.Workbook;
import quorumbook.repl.workbook.program.LearnerProgram;
import quorumbook.repl.workbook.web.BrowserLauncher;

/** {@code /check} at the prompt. It stores a passing attempt, so that it can be handed in from any lesson. */
final class CheckAndSaveCommand implements CommandHandler<Workbook> {
    private static final String DETAILS = "details";

    /** Accepts {@code extended}, and also {@code --extended} as on the command line. */
    static boolean asksForExtended(CommandArguments arguments) {
        return List.of(ExtendedCheck.ID, "--" + ExtendedCheck.ID).contains(arguments.first());
    }

    @Override
    public List<String> choices(Workbook workbook, CommandArguments before) {
        return before.isEmpty() ? List.of(DETAILS, ExtendedCheck.ID) : List.of();
    }

    @Override
    public Reply run(Workbook workbook, CommandArguments arguments) throws Exception {
        // Scripts ignore unknown arguments. But a misspelt "extended" must not seem to pass the extended check.
        if (!asksForExtended(arguments) && arguments.all().stream().anyMatch(word -> word.matches("(?i)-*ex.*"))) {
            return Reply.refused(Message.of(
                    "/check does not take \"{0}\". Type /check, /check details or /check extended.", arguments.text()));
        }
        if (workbook.openProgram().isEmpty() || CheckCommand.repeatsLastReport(workbook.session(), arguments)) {
            return withOffer(
                    workbook,
                    checkAndSave(
                            workbook,
                            arguments,
                            report -> Page.empty(),
                            workbook.lesson().handIn()::work));
        }
        SavedProgram program = SavedProgram.withUsedVariables(workbook);
        Page unsaved = workbook.openProgram().orElseThrow().unsavedNote();
        Page errors = program.errors();
        if (!errors.isEmpty()) {
            return Reply.failed(errors.then(unsaved));
        }
        workbook.session().start();
        List<ParsedInput> actions = program.actions(false);
        if (!actions.isEmpty()) {
            return program.run(actions, "/check " + arguments.text(), () -> {});
        }
        if (!program.beginCheck()) {
            return Reply.failed(Page.empty());
        }
        // The file may be saved again during the check, and only the checked text has passed.
        Reply reply = checkAndSave(
                workbook,
                arguments,
                program::warningsBefore,
                () -> Optional.of(workbook.lesson().handIn().submission(program.source())));
        Page page = reply.page().then(program.notesOnFailure()).then(unsaved);

        return withOffer(workbook, new Reply(page, reply.turn(), reply.scripts()));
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
        if (workbook.screen().isInputFromLivePage()) {
            // The live page has buttons for the next actions after a pass, so no hint is needed.
            return Reply.done(reply.page());
        }
        return Reply.done(reply.page()
                .then(Page.of(Span.faint(
                        workbook.lesson().content().questions().isEmpty()
                                ? "/compare shows other solutions."
                                : "/compare shows other solutions, and /quiz asks a few questions on this lesson."))));
    }

    private static Reply checkAndSave(
            Workbook workbook,
            CommandArguments arguments,
            Function<Report, Page> warnings,
            Callable<Optional<String>> checkedWork)
            throws Exception {
        OpenLesson lesson = workbook.lesson();
        boolean repeatsLastReport = CheckCommand.repeatsLastReport(lesson.session(), arguments);
        LabChecks lab = lesson.session().exercise();
        lesson.session().attempt().runner().requestExtendedCheck(asksForExtended(arguments));
        Reply reply = CheckCommand.check(lesson.session(), arguments, warnings);
        Report report = lesson.session().latestReport().orElseThrow();
        Page page = reply.page()
                .then(asksForExtended(arguments) ? Verdicts.whyNotExtended(lab, report) : Page.empty())
                .then(extendedAdvice(workbook, report))
                .then(workbook.openProgram().map(LearnerProgram::editedNote).orElse(Page.empty()))
                .then(report.isSolved() ? DueDates.extendedReminder(workbook, lesson.id()) : Page.empty());
        // The work is empty if the learner solved the exercise with an external program.
        Optional<String> work = repeatsLastReport
                ? Optional.empty()
                : checkedWork.call().map(text -> lesson.handIn().noteVerdict(text, report));
        if (work.isPresent()) {
            page = page.then(GraderWarnings.warning(workbook.content(), lesson.id(), work.get()));
            if (report.isSolved()) {
                save(workbook, work.get());
            }
        }
        return new Reply(page, reply.turn(), reply.scripts());
    }

    private static Page extendedAdvice(Workbook workbook, Report report) {
        OpenLesson lesson = workbook.lesson();
        if (!report.isSolved() || lesson.session().lab().extendedCheck().isEmpty()) {
            return Page.empty();
        }
        if (report.extended().isEmpty()) {
            return Page.of(Span.plain("/check extended also tries the faults that this task spares you."));
        }
        return switch (report.outcome()) {
            case PASS -> Page.of(Span.faint("/task details describes the faults that were tried."));
            case FAIL ->
                lesson.repairAdvice().map(advice -> Page.of(Span.plain(advice))).orElse(Page.empty());
            default -> Page.of(Span.plain("Type /check extended to try again."));
        };
    }

    private static void save(Workbook workbook, String work) {
        try {
            workbook.solutions().save(workbook.lesson().id(), work);
        } catch (IOException e) {
            String message = Message.of(
                    "Your solution could not be saved ({0}). It stays in memory until you exit; /submit writes it to a file.",
                    LearnerFiles.describeFailure(e));
            workbook.screen().showEvent(Page.of(Span.warning(message)));
        }
    }
}
