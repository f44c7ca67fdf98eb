package quorumbook.repl.workbook;

import java.util.List;
import java.util.Optional;
import quorumbook.labs.Report;
import quorumbook.repl.attempt.PromptVerdict;
import quorumbook.repl.attempt.Submission;
import quorumbook.repl.file.AnswerNote;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.input.ProgramSource;
import quorumbook.repl.workbook.handin.HandInLines;
import quorumbook.repl.workbook.program.ProgramSubmission;

/** Writes the attempt at an open lesson as a file to hand in. */
public final class LessonHandIn {
    private final OpenLesson lesson;
    private final LearnerData data;

    /** The work that was checked last, with its verdict. */
    private Optional<CheckedWork> lastChecked = Optional.empty();

    private record CheckedWork(String work, PromptVerdict verdict) {}

    LessonHandIn(OpenLesson lesson, LearnerData data) {
        this.lesson = lesson;
        this.data = data;
    }

    /** The attempt as a file to hand in. */
    public String submission() throws InterruptedException {
        return lesson.program().isPresent()
                ? submission(lesson.program().get().saved())
                : submission(SubmissionInputs.of(lesson));
    }

    /** Like {@link #submission()}, with that version of the program. */
    public String submission(ProgramSource code) {
        return withEndMarksAndVerdict(new ProgramSubmission(
                        lesson.program().orElseThrow(),
                        lesson.session(),
                        lesson.reading().examples(),
                        HandInLines.of(lesson.session().typedLines()))
                .text(code, header(), lesson.edits().orElseThrow().typedAndLeftOut(code)));
    }

    private String submission(List<String> inputs) {
        return withEndMarksAndVerdict(header()
                + InputReader.write(HandInLines.withGivenNames(
                        inputs, lesson.session().given().values())));
    }

    private String withEndMarksAndVerdict(String text) {
        String work = HandInLines.withEndMarks(
                text, lesson.session().typedLines(), lesson.session().given().values());
        return work
                + lastChecked
                        .filter(last -> Submission.isSameWork(last.work(), work))
                        .map(last -> last.verdict().line())
                        .orElse("");
    }

    /** Appends the report's verdict to the work. Also remembers the verdict, for later hand-ins of the same work. */
    public String noteVerdict(String work, Report report) {
        Optional<PromptVerdict> verdict =
                PromptVerdict.of(report, lesson.program().isEmpty());
        lastChecked = verdict.map(each -> new CheckedWork(work, each));
        String line = verdict.map(PromptVerdict::line).orElse("");
        lesson.autosave().saveVerdict(line);
        return PromptVerdict.removedFrom(work) + line;
    }

    private String header() {
        boolean opened = data.progress().summary().hasOpenedAnswer(lesson.id().toString());
        return Submission.header(lesson.id(), lesson.session())
                + (opened ? AnswerNote.OPENED : AnswerNote.NOT_OPENED).line();
    }

    /** Like {@link #submission()}, but empty if there is nothing to hand in. */
    public Optional<String> work() throws InterruptedException {
        if (lesson.program().isPresent()) {
            boolean hasWork = data.programs().origin(lesson.id()).isPresent()
                    || !lesson.session().typedLines().all().isEmpty();
            return hasWork ? Optional.of(submission()) : Optional.empty();
        }
        List<String> inputs = SubmissionInputs.of(lesson);
        return inputs.isEmpty() ? Optional.empty() : Optional.of(submission(inputs));
    }
}
