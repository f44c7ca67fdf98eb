package quorumbook.repl.workbook.command;

import java.util.List;
import java.util.Optional;
import quorumbook.labs.kit.Message;
import quorumbook.repl.attempt.command.InputDispatcher;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.EarlierExamples;
import quorumbook.repl.workbook.OpenLesson;
import quorumbook.repl.workbook.Workbook;

/** Runs the {@link EarlierExamples} that an input needs, without their output. */
final class ExampleReplay implements Reply.Scripts {
    private final Workbook workbook;
    private final OpenLesson lesson;
    private final List<EarlierExamples.Input> inputs;
    private int completedCount;
    private boolean isStopped;

    private ExampleReplay(Workbook workbook, List<EarlierExamples.Input> inputs) {
        this.workbook = workbook;
        this.lesson = workbook.lesson();
        this.inputs = inputs;
    }

    /** Restores what the input needs. Returns false, after showing why, if the input must not run. */
    static boolean prepareFor(String input, Workbook workbook, InputDispatcher dispatcher) {
        EarlierExamples examples = workbook.lesson().earlierExamples();
        Optional<Integer> line = examples.lineNeededBy(input.strip());
        if (line.isEmpty() || workbook.playground().isPresent()) {
            return true;
        }
        Optional<Page> prediction = examples.returnToPrediction(line.get());
        if (prediction.isPresent()) {
            workbook.screen().show(prediction.get().then(Page.of(Span.warning("Your line was not run."))));
            return false;
        }
        ExampleReplay replay = new ExampleReplay(workbook, examples.dueBefore(line.get()));
        return replay.inputs.isEmpty() || replay.run(dispatcher);
    }

    /** The examples' own outcomes do not count, because some examples are meant to fail. */
    private boolean run(InputDispatcher dispatcher) {
        try {
            dispatcher.submit(this);
        } finally {
            workbook.screen().unmute();
            workbook.screen().idle();
        }
        if (completedCount < inputs.size()) {
            String message = isStopped && lesson.session().hasLab()
                    ? Message.of("Your line was not run. An earlier example may be incomplete; /reset starts again.")
                    : Message.of("Your line was not run.");
            workbook.screen().show(Page.of(Span.warning(message)));
            return false;
        }
        workbook.screen()
                .show(Page.of(
                        Span.faint("The earlier examples have run, to restore what they made. /history lists them.")));
        return true;
    }

    @Override
    public Optional<String> next() throws InterruptedException {
        if (isStopped || completedCount == inputs.size()) {
            return Optional.empty();
        }
        // Wait before muting, because starting the servers may fail, or ask whether another attempt may end.
        if (lesson.session().hasLab()) {
            lesson.session().attempt();
        }
        lesson.session().awaitReady();
        workbook.screen()
                .mute(Message.of("running the earlier examples: {0} of {1}", completedCount + 1, inputs.size()));
        String text = inputs.get(completedCount).text();
        lesson.edits().ifPresent(edits -> edits.beginText(text));
        return Optional.of(text);
    }

    @Override
    public void interrupted() {
        isStopped = true;
    }

    @Override
    public void ended(InputResult turn) {
        workbook.screen().unmute();
        if (!isStopped) {
            lesson.earlierExamples().noteRestored(inputs.get(completedCount++));
        }
    }
}
