package quorumbook.repl.workbook;

import java.util.Optional;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict;
import quorumbook.labs.observe.Role;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.command.Command;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.workbook.program.ProgramSubmission;

/** Decides what Enter, and the page's main button, do next in an open lesson. */
public final class LessonOffer {
    private final OpenLesson lesson;
    private Optional<String> command = Optional.empty();
    private boolean offersRestore;
    private boolean worksOnExtended;

    LessonOffer(OpenLesson lesson) {
        this.lesson = lesson;
    }

    /** The input that Enter runs, or fills in to be completed, on an empty line. */
    public Optional<String> line() {
        AttemptSession session = lesson.session();
        Reading reading = lesson.reading();
        if (command.isPresent()) {
            return command;
        }
        if (lesson.isSolved() && !reading.isPastTask()) {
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
        if (!next.equals(Optional.of("/check"))) {
            return next;
        }
        boolean needsCode =
                lesson.program().filter(program -> !program.hasOwnCode()).isPresent();
        if (needsCode) {
            return Optional.of("/edit");
        }
        return needsServers() ? Optional.of("/task") : next;
    }

    /** Whether the learner still has to start the servers. Some checks start them, so the task must also mention {@code /start}. */
    private boolean needsServers() {
        AttemptSession session = lesson.session();
        boolean areAllDown = session.observation()
                .filter(now -> now.servers().stream().allMatch(server -> server.role() == Role.DOWN))
                .isPresent();
        boolean hasStartedOne = session.typed().all().stream()
                .anyMatch(line -> Command.in(line.text()).equals(Optional.of(Command.START)));
        return areAllDown && !hasStartedOne && lesson.reading().commandsInTask().contains(Command.START);
    }

    /** Enter runs this command, until the learner works on the exercise, checks it or turns to another part. */
    public void set(String offered) {
        command = Optional.of(offered);
    }

    /** Ends the offer of that command, and returns whether there was one. */
    public boolean take(String offered) {
        boolean wasOffered = command.equals(Optional.of(offered));
        command = command.filter(any -> !wasOffered);
        return wasOffered;
    }

    /** The check to offer after an edit. Once the learner has requested the extended check, that one is offered until it passes. */
    public String checkCommand() {
        return worksOnExtended ? "/check extended" : "/check";
    }

    /** Offers {@code /restore}, unless the program's file has all the work. */
    void offerRestore(String earlier) {
        AttemptSession session = lesson.session();
        offersRestore = lesson.program()
                .filter(each -> new ProgramSubmission(
                                each,
                                session,
                                lesson.reading().examples(),
                                new InputReader(session.interpreters()::isUnfinished).split(earlier))
                        .isAllInFile())
                .isEmpty();
    }

    boolean offersRestore() {
        return offersRestore;
    }

    public void end() {
        endRestore();
        endCommand();
    }

    void endRestore() {
        offersRestore = false;
    }

    void endCommand() {
        command = Optional.empty();
    }

    void checked(Report report) {
        boolean hasPassed = report.outcome() == Verdict.Outcome.PASS;
        command = Optional.of("/next").filter(any -> hasPassed);
        lesson.session()
                .attemptNow()
                .ifPresent(attempt -> worksOnExtended = attempt.bench().isExtendedCheckRequested() && !hasPassed);
        if (report.isSolved()) {
            endRestore();
        }
    }
}
