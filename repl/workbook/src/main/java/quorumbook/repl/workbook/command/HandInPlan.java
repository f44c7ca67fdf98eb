package quorumbook.repl.workbook.command;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import quorumbook.labs.io.Unexpected;
import quorumbook.labs.kit.Message;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.LearnerFiles;
import quorumbook.repl.classroom.protocol.DueDate;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Workbook;

/** Chooses which exercises {@code /submit} hands in, and warns about work that has not passed or is left out. */
final class HandInPlan {
    private final Workbook workbook;
    private final BiFunction<LessonId, String, EarlierHandIn> compareWithEarlier;
    private final Map<LessonId, String> submissions = new LinkedHashMap<>();
    private final List<LessonId> includedUnsolved = new ArrayList<>();
    private final List<LessonId> withheldToKeepEarlierHandIn = new ArrayList<>();
    private final List<LessonId> startedButLeftOut = new ArrayList<>();
    private final List<LessonId> dueWithoutWork = new ArrayList<>();
    private final List<LessonId> alreadyHandedIn = new ArrayList<>();

    /** Solved exercises without a saved solution: solved with an external program, or in the IDE project of an earlier release. */
    private final List<LessonId> withoutSource = new ArrayList<>();

    private final boolean forcesOpenAttempt;

    /** How the work that a hand-in would replace compares with the new work. */
    enum EarlierHandIn {
        NONE,
        SAME,
        OTHER
    }

    /**
     * @param exercises the exercises that may be handed in
     * @param forcesOpenAttempt whether the open attempt is handed in even if it may be worth less than an earlier hand-in
     * @param compareWithEarlier compares unsolved work with the earlier hand-in
     */
    HandInPlan(
            Workbook workbook,
            List<LessonId> exercises,
            boolean forcesOpenAttempt,
            BiFunction<LessonId, String, EarlierHandIn> compareWithEarlier)
            throws InterruptedException {
        this.workbook = workbook;
        this.compareWithEarlier = compareWithEarlier;
        this.forcesOpenAttempt = forcesOpenAttempt;
        List<DueDate> dates = workbook.classroom().dueDates();
        Set<String> due = DueDates.dueNow(dates, Instant.now());
        for (LessonId id : exercises) {
            boolean mayBeAssigned = dates.isEmpty()
                    || dates.stream().anyMatch(date -> date.exercises().contains(id.toString()));
            // Prefer the passed solution: later inputs may be only the first lines of another attempt.
            Optional<String> solution = solution(workbook, id);
            if (solution.isPresent()) {
                submissions.put(id, solution.get());
            } else if (workbook.progressSummary().isSolved(id) && !isForced(id)) {
                withoutSource.add(id);
            } else if (mayBeAssigned || isOpen(id)) {
                chooseUnsolved(id, due.contains(id.toString()));
            }
        }
    }

    private void chooseUnsolved(LessonId id, boolean isDue) throws InterruptedException {
        boolean isStarted = workbook.navigator().isStarted(id);
        boolean isWanted = isOpen(id) || (isDue && isStarted);
        Optional<String> work =
                isWanted || workbook.classroom().storedExercises().contains(id.toString())
                        ? work(workbook, id)
                        : Optional.empty();
        EarlierHandIn comparison = work.filter(any -> !isForced(id))
                .map(text -> compareWithEarlier.apply(id, text))
                .orElse(EarlierHandIn.NONE);
        // Do not resend the same work: its generated comments may differ, making it a new and maybe late version.
        if (comparison == EarlierHandIn.SAME) {
            alreadyHandedIn.add(id);
        } else if (isWanted && comparison == EarlierHandIn.OTHER) {
            withheldToKeepEarlierHandIn.add(id);
        } else if (isWanted && work.isPresent()) {
            submissions.put(id, work.get());
            includedUnsolved.add(id);
        } else if (isStarted) {
            startedButLeftOut.add(id);
        } else if (isDue
                && DueDate.timingOf(id.toString(), workbook.classroom().lastDueDates())
                        .isEmpty()) {
            dueWithoutWork.add(id);
        }
    }

    /** The exercise's work; empty, with a warning, if it cannot be read, so that the other exercises are still handed in. */
    static Optional<String> work(Workbook workbook, LessonId id) throws InterruptedException {
        try {
            return workbook.navigator().work(id);
        } catch (IllegalArgumentException e) {
            Unexpected.logUnlessRefusal(e);
            workbook.screen().showEvent(Page.of(Span.warning(String.valueOf(e.getMessage()))));
            return Optional.empty();
        }
    }

    static Optional<String> solution(Workbook workbook, LessonId exercise) {
        try {
            return workbook.solutions().of(exercise);
        } catch (IOException e) {
            workbook.screen()
                    .showEvent(Page.of(Span.warning(Message.of(
                            "Your solution of {0} cannot be read ({1}).", exercise, LearnerFiles.describeFailure(e)))));
            return Optional.empty();
        }
    }

    private boolean isOpen(LessonId id) {
        return id.equals(workbook.lesson().id());
    }

    private boolean isForced(LessonId id) {
        return forcesOpenAttempt && isOpen(id);
    }

    /** Whether the submission may replace an earlier hand-in, even one that could be worth more. */
    boolean mayReplace(LessonId id) {
        return hasPassed(id) || isForced(id);
    }

    Map<LessonId, String> submissions() {
        return submissions;
    }

    boolean hasPassed(LessonId id) {
        return submissions.containsKey(id) && !includedUnsolved.contains(id);
    }

    boolean hasUnchangedWork() {
        return !alreadyHandedIn.isEmpty();
    }

    boolean omitsOpenAttempt() {
        return Stream.of(withheldToKeepEarlierHandIn, startedButLeftOut, withoutSource)
                .flatMap(List::stream)
                .anyMatch(this::isOpen);
    }

    /** Warnings about unsolved and omitted work. {@code command} is the typed command without {@code --replace}. */
    Page warnings(String command) {
        Page.Builder page = Page.builder();
        for (LessonId id : submissions.keySet()) {
            page.page(
                    hasPassed(id)
                            ? DueDates.extendedReminder(workbook, id)
                            : Page.of(Span.warning(Message.of(
                                    "{0} has not passed /check. It is included as it is, and may earn only some points, or none.",
                                    id))));
        }
        for (LessonId id : withheldToKeepEarlierHandIn) {
            page.line(Span.warning(Message.of(
                            "This attempt at {0} is not handed in. It has not passed /check, and could replace an earlier hand-in that is worth more.",
                            id)))
                    .line(
                            Span.plain(
                                    isOpen(id)
                                            ? "To hand it in anyway, type "
                                            : Message.of("To hand it in anyway, type /goto {0} and then ", id)),
                            Span.code(command + " " + SubmitCommand.REPLACE));
        }
        if (!withoutSource.isEmpty()) {
            page.line(Span.warning(Message.of(
                    "These exercises are solved, but are left out, because the code that passed was not saved: {0}. Pass each again, with its test in your IDE project or with /check, and then type {1}.",
                    withoutSource, command)));
        }
        if (withoutSource.stream()
                .anyMatch(id -> isOpen(id) && workbook.navigator().isStarted(id))) {
            page.line(
                    Span.plain("To hand in this attempt instead, although it has not passed, type "),
                    Span.code(command + " " + SubmitCommand.REPLACE));
        }
        if (hasUnchangedWork()) {
            page.line(Span.plain(Message.of(
                    "Your class already has this work, which has not passed /check: {0}.", alreadyHandedIn)));
        }
        if (!startedButLeftOut.isEmpty()) {
            page.line(Span.warning(Message.of(
                    "This work has not passed /check, and is left out: {0}. To include an exercise, open it with /goto, and type {1} there.",
                    startedButLeftOut, command)));
        }
        if (!dueWithoutWork.isEmpty()) {
            page.line(Span.warning(
                    Message.of("Your class also expects {0}, for which this workbook has no work.", dueWithoutWork)));
        }
        return page.build();
    }
}
