package quorumbook.repl.workbook.web;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.repl.workbook.program.LearnerProgram;

/**
 * The transcript of the live page, and the state of its input field.
 *
 * @param activity empty while the prompt can take an input
 * @param question the prompt text with which the running command asks for a line
 */
public record PromptView(
        long turn,
        long sectionStart,
        List<Transcript.Entry> entries,
        Optional<Transcript.Activity> activity,
        Optional<String> question,
        boolean isInQuiz) {
    static PromptView of(PageScreen screen, PagePrompt prompt) {
        // Read the input counter (turn) before the activity. Otherwise a new input could appear to have ended before it
        // has begun.
        long turn = prompt.turn();
        // The prompt counts as idle while the terminal's pager is open, because an input from the page closes the
        // pager.
        Optional<Transcript.Activity> activity =
                screen.transcript().activity().filter(any -> !screen.commands().isPaging());
        return new PromptView(
                turn,
                screen.transcript().sectionStart(),
                screen.transcript()
                        .entries(screen.workbook()
                                .openProgram()
                                .map(LearnerProgram::savedVersion)
                                .orElse("")),
                activity,
                screen.commands().question(),
                screen.transcript().isInQuiz());
    }

    /** The entries of the open lesson. */
    public List<Transcript.Entry> currentEntries() {
        return visibleEntries().filter(entry -> entry.id() >= sectionStart).toList();
    }

    public List<Transcript.Entry> earlierEntries() {
        return visibleEntries().filter(entry -> entry.id() < sectionStart).toList();
    }

    /** Hides navigation commands without output, because they change only the lesson's panel. */
    private Stream<Transcript.Entry> visibleEntries() {
        return entries.stream()
                .filter(entry -> !entry.lines().isEmpty()
                        || !entry.jobLines().isEmpty()
                        || !entry.input().matches("|clear|/next|/back|/skip|/goto .*"));
    }

    /** The last run of {@code /try}, unless a check has followed it. */
    public Optional<Transcript.Entry> lastRun() {
        return currentEntries().stream()
                .filter(entry -> entry.isRun() || entry.isCheck())
                .reduce((earlier, later) -> later)
                .filter(Transcript.Entry::isRun);
    }

    boolean hasActionAfter(long entryId) {
        return currentEntries().stream().anyMatch(entry -> entry.id() > entryId && entry.isAction());
    }

    public boolean readsLines() {
        return activity.filter(Transcript.Activity::readsLines).isPresent();
    }

    /** Whether {@link #question} is a real question, and not only a marker such as {@code >} of a program that reads lines. */
    public boolean hasQuestionText() {
        return question.filter(text -> !text.isBlank() && !text.strip().endsWith(">"))
                .isPresent();
    }

    public boolean asksYesOrNo() {
        return question.isPresent()
                && activity.filter(Transcript.Activity::asksYesOrNo).isPresent();
    }

    /** The quiz options in {@code entry} that the learner can click now. */
    public Optional<OutputLine> openOptions(Transcript.Entry entry) {
        return activity.flatMap(Transcript.Activity::options).filter(any -> entry.state() == Transcript.State.RUNNING);
    }
}
