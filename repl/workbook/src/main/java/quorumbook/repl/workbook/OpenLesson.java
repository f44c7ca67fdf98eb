package quorumbook.repl.workbook;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.Attempt;
import quorumbook.labs.Lab;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.text.Texts;
import quorumbook.lessons.Block;
import quorumbook.lessons.Lesson;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.PromptVerdict;
import quorumbook.repl.attempt.SessionHost;
import quorumbook.repl.attempt.SessionListener;
import quorumbook.repl.attempt.Submission;
import quorumbook.repl.attempt.Typed;
import quorumbook.repl.engine.result.Evaluation;
import quorumbook.repl.file.AnswerNote;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.input.ProgramSource;
import quorumbook.repl.page.Page;
import quorumbook.repl.workbook.handin.HandInLines;
import quorumbook.repl.workbook.program.LearnerProgram;
import quorumbook.repl.workbook.program.ProgramEdits;
import quorumbook.repl.workbook.program.ProgramSubmission;

/** A lesson with its reading position and its session. It stores what happens in the session as the learner's data. */
public final class OpenLesson {
    private final LearnerData data;
    private final long seed;
    private final boolean teachesRepair;
    private final AttemptSession session;
    private final Reading reading;
    private final Optional<LearnerProgram> program;
    private final Optional<ProgramEdits> edits;
    private Optional<String> earlierInputs = Optional.empty();
    private int savedInputs;
    private boolean offersRestore;
    private Optional<String> offeredCommand = Optional.empty();

    /** From a check that passes until one that fails, whatever is typed in between. */
    private boolean isSolved;

    private boolean worksOnExtended;

    /** The work as it was checked last, and what the check said about it. */
    private Optional<Checked> checked = Optional.empty();

    private record Checked(String work, PromptVerdict verdict) {}

    /** @param beforeStart see {@link SessionListener#beforeStart} */
    OpenLesson(
            Lesson lesson,
            Optional<Lab> lab,
            long seed,
            int step,
            SessionHost host,
            LearnerData data,
            Runnable beforeStart) {
        this.data = data;
        this.seed = seed;
        this.teachesRepair = lesson.blocks().stream()
                .anyMatch(block ->
                        block instanceof Block.Prose prose && prose.markdown().contains("## In production"));
        this.session = new AttemptSession(host, lab, seed, new Recorder(beforeStart));
        this.reading = new Reading(lesson, session.given().values(), step);
        this.program = lab.flatMap(any -> data.programs().of(lesson.id()));
        this.edits = program.map(each -> new ProgramEdits(each, session, reading.examples()));
    }

    /** Empty unless the lesson is a programming exercise. */
    public Optional<LearnerProgram> program() {
        return program;
    }

    public Optional<ProgramEdits> edits() {
        return edits;
    }

    /** The current step. A programming task ends with its signatures and its file. */
    public Page page() {
        return reading.page().then(reading.isAtTask() ? programSummary() : Page.empty());
    }

    /** See {@link LearnerProgram#summary}. */
    public Page programSummary() {
        return program.map(LearnerProgram::summary).orElse(Page.empty());
    }

    public LessonId id() {
        return reading.id();
    }

    /** The lesson with this attempt's values filled in. */
    public Lesson content() {
        return reading.lesson();
    }

    public Reading reading() {
        return reading;
    }

    public AttemptSession session() {
        return session;
    }

    long seed() {
        return seed;
    }

    /** What {@code /restore} runs: the inputs of an earlier attempt with the same values. */
    public Optional<String> earlierInputs() {
        return earlierInputs;
    }

    void setEarlierInputs(Optional<String> inputs) {
        earlierInputs = inputs;
    }

    /** Offers {@code /restore}, unless the program's file has all the work. */
    void offerRestore(String earlier) {
        offersRestore = program.filter(each -> new ProgramSubmission(
                                each,
                                session,
                                reading.examples(),
                                new InputReader(session.interpreters()::isUnfinished).split(earlier))
                        .isAllInFile())
                .isEmpty();
    }

    boolean offersRestore() {
        return offersRestore;
    }

    /** Enter runs this command, until the learner works on the exercise, checks it or turns to another part. */
    public void offer(String command) {
        offeredCommand = Optional.of(command);
    }

    /** The check to offer after an edit: the extended one, from the learner's request for it until it passes. */
    public String checkCommand() {
        return worksOnExtended ? "/check extended" : "/check";
    }

    /** Where to read on; empty unless the extended check has just failed, and the lesson has such a part. */
    public Optional<String> repairAdvice() {
        return session.latestReport()
                .filter(report -> teachesRepair && report.isSolved() && report.outcome() == Verdict.Outcome.FAIL)
                .map(any -> Texts.of(
                        reading.isPastTask()
                                ? "The lesson's part \"In production\" teaches the repair."
                                : "The lesson's part \"In production\" teaches the repair. /next leads there."));
    }

    public void endOffer() {
        offersRestore = false;
        offeredCommand = Optional.empty();
    }

    /** Ends the offer of that command, and returns whether there was one. */
    public boolean takeOffer(String command) {
        boolean wasOffered = offeredCommand.equals(Optional.of(command));
        offeredCommand = offeredCommand.filter(any -> !wasOffered);
        return wasOffered;
    }

    /** What Enter runs or begins on an empty line. */
    public Optional<String> offered() {
        if (offeredCommand.isPresent()) {
            return offeredCommand;
        }
        if (isSolved && !reading.isPastTask()) {
            return Optional.of("/next");
        }
        if (!session.hasExercise() && session.serversFailedToStart()) {
            return Optional.of("/next");
        }
        if (offersRestore && session.typed().all().isEmpty()) {
            return Optional.of("/restore");
        }
        Optional<String> next = reading.offered(question -> !session.hasExercise()
                || session.attemptNow()
                        .flatMap(attempt -> attempt.lockedIn(question))
                        .isPresent());
        if (program.isPresent() && reading.isAtTask() && next.orElse("/check").equals("/check")) {
            return Optional.of(program.get().hasOwnCode() ? "/check" : "/edit");
        }
        return next;
    }

    /** Those of the inputs that {@code /restore} may run. */
    public List<String> restorable(List<String> inputs) {
        return edits.map(each -> each.restorable(inputs)).orElse(inputs);
    }

    /** Takes note that {@code /restore} has run, and moves the offer past the last example among those inputs. */
    public void restored(List<String> inputs) {
        offersRestore = false;
        inputs.stream()
                .filter(input -> !input.startsWith("/predict"))
                .reduce((earlier, later) -> later)
                .ifPresent(reading::entered);
    }

    /** Whether ending the session would lose work that no stored solution has. */
    boolean hasUnfinishedWork() {
        int inputs = session.typed().all().size();
        return session.hasExercise()
                && !isSolved
                && (inputs > 0 || !readableFiles().isEmpty());
    }

    /** A new attempt begins with an empty folder, so {@code /restore} needs Java that writes the files again. */
    void saveFiles() {
        Map<String, String> files = readableFiles();
        if (!files.isEmpty()) {
            saveUnfinished(InputReader.write(FilesInJava.written(files)));
        }
    }

    /** The inputs are restored with the journal's last seed, and another workbook may have opened the lesson with another. */
    private void saveUnfinished(String inputs) {
        if (data.progress()
                .standing()
                .lesson(id().toString())
                .filter(last -> last.seed() != seed)
                .isPresent()) {
            note("opened", Long.toString(seed));
            notePosition();
        }
        data.unfinished().save(id(), inputs);
    }

    private String linesToRestore() {
        String lines = InputReader.write(restorable(HandInLines.of(session.typed())));
        return HandInLines.withEndMarks(lines, session.typed(), Map.of());
    }

    /** An unreadable folder must not keep the learner in this lesson. It stays on the disk. */
    private Map<String, String> readableFiles() {
        try {
            return files();
        } catch (ClusterException unreadable) {
            return Map.of();
        }
    }

    /** The files that the exercise judges, which the learner may have written in an editor. */
    Map<String, String> files() {
        return session.attemptNow()
                .map(attempt -> attempt.lab().files(attempt.bench()))
                .orElse(Map.of());
    }

    /** This lesson's Java definitions. A started session first gets those of an earlier start. */
    List<String> definitions() throws InterruptedException {
        if (session.isStarted() && data.definitions().areWaiting(id())) {
            session.awaitReady();
        }
        return data.definitions().of(id());
    }

    /** Files that are handed in for that lesson say so from now on. */
    public void noteAnswerOpened(LessonId lesson) {
        data.progress().write("answer", lesson, "");
    }

    /** The attempt as a file to hand in. */
    public String submission() throws InterruptedException {
        return program.isPresent() ? submission(program.get().saved()) : submission(SubmissionInputs.of(this));
    }

    /** The same, with that version of the program. */
    public String submission(ProgramSource code) {
        return withMarks(new ProgramSubmission(
                        program.orElseThrow(), session, reading.examples(), HandInLines.of(session.typed()))
                .text(code, header()));
    }

    private String submission(List<String> inputs) {
        return withMarks(header()
                + InputReader.write(
                        HandInLines.withGivenNames(inputs, session.given().values())));
    }

    private String withMarks(String text) {
        String work =
                HandInLines.withEndMarks(text, session.typed(), session.given().values());
        return work
                + checked.filter(last -> Submission.isSameWork(last.work(), work))
                        .map(last -> last.verdict().line())
                        .orElse("");
    }

    /** Returns the work with that report's verdict. Later hand-ins have the verdict too, for as long as the work is the same. */
    public String noteVerdict(String work, Report report) {
        Optional<PromptVerdict> verdict = PromptVerdict.of(report, program.isEmpty());
        checked = verdict.map(each -> new Checked(work, each));
        String line = verdict.map(PromptVerdict::line).orElse("");
        // The lines may be handed in after a restart, without being restored.
        if (!isSolved && program.isEmpty() && savedInputs > 0 && readableFiles().isEmpty()) {
            saveUnfinished(linesToRestore() + line);
        }
        return PromptVerdict.removedFrom(work) + line;
    }

    private String header() {
        boolean opened = data.progress().standing().hasOpenedAnswer(id().toString());
        return Submission.header(id(), session) + (opened ? AnswerNote.OPENED : AnswerNote.NOT_OPENED).line();
    }

    /** Like {@link #submission()}, but empty if there is nothing to hand in. */
    public Optional<String> work() throws InterruptedException {
        if (program.isPresent()) {
            boolean hasWork = data.programs().origin(id()).isPresent()
                    || !session.typed().all().isEmpty();
            return hasWork ? Optional.of(submission()) : Optional.empty();
        }
        List<String> inputs = SubmissionInputs.of(this);
        return inputs.isEmpty() ? Optional.empty() : Optional.of(submission(inputs));
    }

    /** Tells the class. A failure is stored too, because a class notices only a count of checks that is higher than before. */
    public void noteCompilation(boolean succeeded) {
        if (succeeded) {
            data.classroom().progress().compiled(id());
        } else {
            note(Standing.NOT_COMPILED, "");
            data.classroom().progress().didNotCompile(id());
        }
    }

    /** Adds an entry about this lesson to the journal. */
    public void note(String kind, String details) {
        data.progress().write(kind, id(), details);
    }

    void stepShown() {
        offeredCommand = Optional.empty();
        notePosition();
    }

    /** Earlier releases read only the step. */
    private void notePosition() {
        note("step", Integer.toString(reading.step()));
        note("position", reading.position());
    }

    private final class Recorder implements SessionListener {
        private final Runnable beforeStart;

        Recorder(Runnable beforeStart) {
            this.beforeStart = beforeStart;
        }

        @Override
        public void beforeStart() {
            beforeStart.run();
        }

        @Override
        public void beforeUse() {
            data.definitions().restore(id());
        }

        @Override
        public void inputRecorded() {
            offeredCommand = Optional.empty();
            data.classroom().progress().typed(id());
        }

        @Override
        public boolean beforeJava(String source) throws InterruptedException {
            return edits.isEmpty() || edits.get().beforeJava(source);
        }

        @Override
        public Optional<Evaluation> compileInProgram(String source) {
            return edits.flatMap(each -> each.compileTyped(source));
        }

        @Override
        public void javaEvaluated(String source, Evaluation evaluation) {
            edits.ifPresentOrElse(
                    each -> each.afterJava(source, evaluation),
                    () -> data.definitions().update(id(), source, List.of()));
        }

        @Override
        public boolean beforeDrop(String name) {
            return edits.isPresent() && edits.get().drop(name);
        }

        @Override
        public void dropped() {
            data.definitions().update(id(), "", List.of());
        }

        @Override
        public void beforePrediction(Attempt attempt, String question) throws InterruptedException {
            KnownResults.beforeAnswer(attempt, question);
        }

        @Override
        public void predicted(String question, String answer) {
            data.classroom().progress().predicted(id(), session.lab(), session.given(), question, answer);
        }

        @Override
        public void checked(Report report) {
            offeredCommand = Optional.of("/next").filter(any -> report.outcome() == Verdict.Outcome.PASS);
            data.progress().checked(id(), report);
            data.classroom().progress().checked(id(), report.ordinary());
            session.attemptNow().ifPresent(attempt -> {
                KnownResults.afterCheck(attempt, report.ordinary());
                worksOnExtended =
                        attempt.bench().isExtendedCheckRequested() && report.outcome() != Verdict.Outcome.PASS;
            });
            if (report.isSolved()) {
                isSolved = true;
                offersRestore = false;
                data.unfinished().archive(id());
            } else if (isSolved && report.outcome() == Verdict.Outcome.FAIL) {
                isSolved = false;
                savedInputs = 0;
            }
        }

        @Override
        public void inputEnded() {
            // The live page's editor must know what an example has just defined.
            // A learner who resumes may also check without seeing the task first.
            program.filter(any -> session.screen().isAttended()).ifPresent(LearnerProgram::prepareCompiler);
            List<Typed> typed = session.typed().all();
            if (session.hasExercise() && typed.size() != savedInputs) {
                if (savedInputs == 0) {
                    data.unfinished().archive(id());
                }
                savedInputs = typed.size();
                saveUnfinished(linesToRestore());
                if (isSolved) {
                    data.unfinished().archive(id());
                }
                session.attemptNow()
                        .ifPresent(attempt -> KnownResults.afterInput(
                                attempt, reading, typed.get(typed.size() - 1).text()));
            }
        }
    }
}
