package quorumbook.repl.classroom.learner;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import quorumbook.labs.LabQuestions;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Given;
import quorumbook.lessons.LessonId;
import quorumbook.repl.classroom.protocol.CheckSummary;
import quorumbook.repl.classroom.protocol.ExerciseProgress;
import quorumbook.repl.classroom.protocol.Limits;
import quorumbook.repl.classroom.protocol.ProgressUpdate;
import quorumbook.repl.classroom.protocol.Welcome;
import quorumbook.repl.proof.MistakeDigest;

/**
 * Decides which progress is shared with the teacher, and tracks what has not been sent. Recording only stores references, so it cannot
 * delay or fail a check. The messages are built on the connection's thread.
 */
public final class ProgressTracker {
    private final Map<String, Entry> entries = new HashMap<>();
    private final Set<String> unsentExercises = new LinkedHashSet<>();
    private String openLesson = "";
    private boolean hasUnsentChanges;
    private Runnable listener = () -> {};
    private volatile Predicate<LessonId> isEdited = id -> false;

    ProgressTracker() {}

    /** Restores the progress from an earlier start of the workbook. */
    public void restore(LessonId id, boolean passed, int checks, int hints) {
        change(id, entry -> {
            entry.started = checks + hints > 0;
            entry.passed = passed;
            entry.checks = checks;
            entry.hints = hints;
        });
    }

    public void opened(LessonId id) {
        change(id, entry -> openLesson = id.toString());
    }

    /** Records that the learner has typed a line of an attempt. Only the first line causes an update. */
    public synchronized void typed(LessonId id) {
        Entry entry = entries.get(id.toString());
        if (entry == null || !entry.started) {
            change(id, each -> each.started = true);
        }
    }

    /** Sets the predicate for whether the learner has edited an exercise's program. It runs on the connection's thread. */
    public void watchPrograms(Predicate<LessonId> test) {
        isEdited = test;
    }

    /** Reads the program files to detect edits, because an external editor does not notify the workbook. Holds no lock while reading. */
    void detectEdits() {
        notStarted().stream().filter(isEdited).forEach(this::typed);
    }

    /** The exercises that are not started, among the open lesson and those whose progress is about to be sent. */
    private synchronized List<LessonId> notStarted() {
        return entries.entrySet().stream()
                .filter(each -> !each.getValue().started)
                .map(Map.Entry::getKey)
                .filter(id -> id.equals(openLesson) || unsentExercises.contains(id))
                .map(LessonId::of)
                .toList();
    }

    /** Records a program that did not compile, which counts as a failed check. */
    public void didNotCompile(LessonId id) {
        change(id, entry -> {
            entry.started = true;
            entry.checks++;
            entry.compiles = false;
            entry.lastCheck = Optional.empty();
        });
    }

    public void compiled(LessonId id) {
        change(id, entry -> entry.compiles = true);
    }

    public void hinted(LessonId id) {
        change(id, entry -> {
            entry.started = true;
            entry.hints++;
        });
    }

    public void predicted(LessonId id, LabQuestions lab, Given given, String question, String answer) {
        change(id, entry -> {
            entry.started = true;
            entry.predictions.put(question, new SharedAnswer(lab, given, question, answer));
        });
    }

    /** Records a quiz answer. Only the first answer is shared, because the learner then sees the right answer. */
    public void answered(LessonId id, String question, int option) {
        change(id, entry -> entry.quizChoices.putIfAbsent(question, option));
    }

    public void checked(LessonId id, Report report) {
        change(id, entry -> {
            entry.started = true;
            entry.passed |= report.outcome() == Verdict.Outcome.PASS;
            entry.checks++;
            entry.compiles = true;
            entry.lastCheck = Optional.of(new Verdicts(report.outcome(), report.judged()));
        });
    }

    private synchronized void change(LessonId id, Consumer<Entry> change) {
        change.accept(entries.computeIfAbsent(id.toString(), key -> new Entry()));
        unsentExercises.add(id.toString());
        hasUnsentChanges = true;
        listener.run();
    }

    /** The listener must not block. */
    synchronized void onChange(Runnable next) {
        listener = next;
    }

    /** Marks all progress as unsent, because after a reconnect it is unknown which updates have arrived. */
    synchronized void resendAll() {
        unsentExercises.addAll(entries.keySet());
        hasUnsentChanges = true;
    }

    synchronized boolean hasUnsent() {
        return hasUnsentChanges;
    }

    /** Builds the next update, and marks its content as sent. The update has only exercises of the teacher's course. */
    ProgressUpdate takeUnsent(Welcome welcome, boolean first) {
        Map<String, Entry> taken = new HashMap<>();
        String open;
        synchronized (this) {
            unsentExercises.retainAll(welcome.exercises());
            unsentExercises.stream()
                    .limit(Limits.EXERCISES_PER_UPDATE)
                    .forEach(id ->
                            taken.put(id, entries.getOrDefault(id, new Entry()).copy()));
            unsentExercises.removeAll(taken.keySet());
            hasUnsentChanges = !unsentExercises.isEmpty();
            open = openLesson;
        }
        List<ExerciseProgress> exercises = taken.entrySet().stream()
                .map(each -> each.getValue().toMessage(each.getKey(), welcome))
                .toList();
        return new ProgressUpdate(open, first, exercises);
    }

    /** A report without its history, which may be large. */
    private record Verdicts(Verdict.Outcome outcome, List<Report.Judged> judged) {
        CheckSummary toMessage(Welcome welcome) {
            CheckSummary.Result result = switch (outcome) {
                case PASS -> CheckSummary.Result.PASS;
                case FAIL -> CheckSummary.Result.FAIL;
                case UNKNOWN, SKIPPED -> CheckSummary.Result.UNKNOWN;
            };
            long achieved = judged.stream()
                    .filter(each -> !each.check().isSafety() && each.verdict() instanceof Verdict.Pass)
                    .count();
            List<String> failed = judged.stream()
                    .filter(each -> each.verdict() instanceof Verdict.Fail)
                    .map(each -> each.check().id())
                    .toList();
            // Only known mistakes: another digest would let the teacher confirm a guess at the typed text.
            Optional<String> mistake = Optional.of(MistakeDigest.of(judged)).filter(welcome.knownMistakes()::contains);
            return new CheckSummary(result, (int) achieved, failed, mistake);
        }
    }

    private static final class Entry {
        private final Map<String, SharedAnswer> predictions = new HashMap<>();
        private final Map<String, Integer> quizChoices = new HashMap<>();
        private boolean started;
        private boolean passed;
        private boolean compiles = true;
        private int checks;
        private int hints;
        private Optional<Verdicts> lastCheck = Optional.empty();

        Entry copy() {
            Entry copy = new Entry();
            copy.predictions.putAll(predictions);
            copy.quizChoices.putAll(quizChoices);
            copy.started = started;
            copy.passed = passed;
            copy.compiles = compiles;
            copy.checks = checks;
            copy.hints = hints;
            copy.lastCheck = lastCheck;
            return copy;
        }

        ExerciseProgress toMessage(String exercise, Welcome welcome) {
            Map<String, String> answers = new HashMap<>();
            predictions.forEach((question, answer) -> answers.put(question, answer.text()));
            return new ExerciseProgress(
                    exercise,
                    started,
                    passed,
                    checks,
                    hints,
                    compiles ? lastCheck.map(each -> each.toMessage(welcome)) : Optional.of(CheckSummary.NOT_COMPILED),
                    answers,
                    Optional.of(quizChoices).filter(chosen -> !chosen.isEmpty()));
        }
    }
}
