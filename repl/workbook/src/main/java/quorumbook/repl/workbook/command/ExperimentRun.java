package quorumbook.repl.workbook.command;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import quorumbook.labs.kit.Message;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.Fact;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.Tone;

/** Runs the steps of an experiment as if they were typed, each below its comments. It stops at a failure that the file does not expect. */
final class ExperimentRun implements Reply.Scripts {
    private final ExperimentFile experiment;
    private final AttemptSession session;
    private final Iterator<ExperimentFile.Step> steps;
    private final Runnable endOutput;
    private Optional<ExperimentFile.Step> current = Optional.empty();
    private boolean hasStopped;

    ExperimentRun(ExperimentFile experiment, AttemptSession session) {
        this.experiment = experiment;
        this.session = session;
        this.steps = experiment.steps().iterator();
        this.endOutput = session.clientEvents().showAllOutput();
    }

    @Override
    public Optional<String> next() throws InterruptedException {
        while (!hasStopped && steps.hasNext()) {
            ExperimentFile.Step step = steps.next();
            current = Optional.of(step);
            show(step);
            if (step.job().isEmpty()) {
                return Optional.of(step.input().text());
            }
            session.screen()
                    .show(PlaygroundJobs.startInputs(
                                    session, step.input().text(), step.job().get())
                            .page());
        }
        endOutput.run();
        session.screen()
                .show(Page.of(
                        hasStopped
                                ? Span.bad(Message.of(
                                        "The experiment has stopped at line {0} of {1}.",
                                        current.orElseThrow().line(), experiment.file()))
                                : Span.faint(Message.of(
                                        "The experiment has ended. To change it, edit {0} or a copy, and play that file.",
                                        experiment.file()))));
        return Optional.empty();
    }

    private void show(ExperimentFile.Step step) {
        Page.Builder page = Page.builder();
        if (!step.comments().isEmpty()) {
            for (String paragraph :
                    Translator.current().comments(step.comments()).split("\n(?://)?\\s*\n")) {
                page.gap()
                        .line(Span.strong(paragraph
                                .replaceAll("(?m)^// ?", "")
                                .replace('\n', ' ')
                                .strip()));
            }
        }
        List<String> lines = step.input().text().lines().toList();
        session.screen()
                .show(page.verbatim(Tone.CODE, "play> " + lines.get(0) + (lines.size() > 1 ? " …" : ""))
                        .build());
    }

    @Override
    public boolean startsJobs() {
        return true;
    }

    @Override
    public Optional<Duration> stopAfter() {
        return current.orElseThrow()
                .input()
                .facts(Fact.Stopped.class)
                .map(Fact.Stopped::runTime)
                .findFirst();
    }

    @Override
    public void interrupted() {
        hasStopped = stopAfter().isEmpty();
    }

    @Override
    public InputResult around(String input, Supplier<InputResult> run) {
        InputResult result = run.get();
        return result == InputResult.FAILED
                        && !current.orElseThrow().input().facts().isEmpty()
                ? InputResult.DONE
                : result;
    }

    @Override
    public void ended(InputResult turn) {
        hasStopped |= turn == InputResult.FAILED;
    }
}
