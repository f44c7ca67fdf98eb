package quorumbook.repl.workbook;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import quorumbook.lessons.LessonId;
import quorumbook.repl.workbook.quiz.QuizAnswer;

/** A summary of the learner's progress, computed from the entries of the {@link Journal}. */
public final class Standing {
    static final String NOT_COMPILED = "not-compiled";

    private final Map<String, Lesson> lessons = new LinkedHashMap<>();
    private final Map<String, String> positions = new LinkedHashMap<>();
    private final Map<String, Integer> failedCompilations = new HashMap<>();
    private final Map<String, Integer> furthestSteps = new HashMap<>();
    private final Map<String, Set<Long>> passedSeeds = new HashMap<>();
    private final Set<String> answersOpened = new HashSet<>();
    private final Set<String> extendedPasses = new HashSet<>();
    private final List<QuizAnswer> quizAnswers = new ArrayList<>();
    private Optional<String> latest = Optional.empty();
    private boolean followsCorePath;

    /** The progress in one lesson. */
    public record Lesson(int step, long seed, Mark mark, int tries, int hints) {
        private static Lesson untouched() {
            return new Lesson(0, 0, Mark.OPENED, 0, 0);
        }
    }

    /** The best status that a lesson has reached, in ascending order. */
    public enum Mark {
        OPENED,
        TRIED,
        SKIPPED,
        PASSED
    }

    public static Standing of(List<Journal.Entry> entries) {
        Standing standing = new Standing();
        entries.forEach(standing::add);
        return standing;
    }

    /** The lesson that was open last. */
    public Optional<String> latest() {
        return latest;
    }

    public Optional<Lesson> lesson(String id) {
        return Optional.ofNullable(lessons.get(id));
    }

    /** The {@link Position} of that lesson's step; empty if an earlier release stored the step. */
    Optional<String> position(String id) {
        return Optional.ofNullable(positions.get(id));
    }

    /** Whether {@code /answer} has ever shown the solution of that lesson. */
    public boolean hasOpenedAnswer(String id) {
        return answersOpened.contains(id);
    }

    /** Whether the lesson's exercise has ever passed. */
    public boolean isSolved(LessonId id) {
        return lesson(id.toString())
                .filter(lesson -> lesson.mark() == Mark.PASSED)
                .isPresent();
    }

    /** Marks a lesson as solved although the journal has no pass for it. */
    void markSolved(LessonId id) {
        Lesson was = lessons.getOrDefault(id.toString(), Lesson.untouched());
        lessons.put(id.toString(), new Lesson(was.step, was.seed, Mark.PASSED, Math.max(1, was.tries), was.hints));
    }

    /** The seeds of the attempts that have passed. */
    Set<Long> passedSeeds(LessonId id) {
        return Set.copyOf(passedSeeds.getOrDefault(id.toString(), Set.of()));
    }

    public boolean hasPassedExtended(String id) {
        return extendedPasses.contains(id);
    }

    boolean hasReached(LessonId id, int step) {
        return furthestSteps.getOrDefault(id.toString(), -1) >= step;
    }

    int failedCompilations(String id) {
        return failedCompilations.getOrDefault(id, 0);
    }

    /** Oldest first. */
    List<QuizAnswer> quizAnswers() {
        return List.copyOf(quizAnswers);
    }

    boolean followsCorePath() {
        return followsCorePath;
    }

    /** Creates a journal entry with the current time and these details. */
    static Journal.Entry entry(String kind, String lesson, String words) {
        return new Journal.Entry(Instant.now(), kind, lesson, words);
    }

    void add(Journal.Entry entry) {
        if (entry.kind().equals(QuizAnswer.KIND)) {
            QuizAnswer.parse(entry.at(), entry.words()).ifPresent(quizAnswers::add);
            return;
        }
        Lesson was = lessons.getOrDefault(entry.lesson(), Lesson.untouched());
        lessons.put(entry.lesson(), after(was, entry));
        if (!IdePasses.isOne(entry)) {
            latest = Optional.of(entry.lesson());
        }
        if (entry.kind().equals("step")) {
            positions.remove(entry.lesson());
            furthestSteps.merge(entry.lesson(), (int) number(entry.words(), 0), Math::max);
        } else if (entry.kind().equals("position")) {
            positions.put(entry.lesson(), entry.words());
        }
        if (entry.kind().equals("path")) {
            followsCorePath = entry.words().equals("core");
        }
        if (entry.kind().equals("checked") && entry.words().startsWith("pass")) {
            passedSeeds.computeIfAbsent(entry.lesson(), any -> new HashSet<>()).add(was.seed());
        }
        if (entry.kind().equals("extended") && entry.words().equals("pass")) {
            extendedPasses.add(entry.lesson());
        }
        if (entry.kind().equals(NOT_COMPILED)) {
            failedCompilations.merge(entry.lesson(), 1, Integer::sum);
        }
        if (entry.kind().equals("answer")) {
            answersOpened.add(entry.lesson());
        }
    }

    private static Lesson after(Lesson was, Journal.Entry entry) {
        switch (entry.kind()) {
            case "opened":
                return new Lesson(was.step, number(entry.words(), was.seed), was.mark, was.tries, was.hints);
            case "step":
                return new Lesson((int) number(entry.words(), was.step), was.seed, was.mark, was.tries, was.hints);
            case "checked":
                Mark mark = entry.words().startsWith("pass") ? Mark.PASSED : better(was.mark, Mark.TRIED);
                return new Lesson(was.step, was.seed, mark, was.tries + 1, was.hints);
            case "skipped":
                return new Lesson(was.step, was.seed, better(was.mark, Mark.SKIPPED), was.tries, was.hints);
            case "hint":
                return new Lesson(was.step, was.seed, was.mark, was.tries, was.hints + 1);
            default:
                return was;
        }
    }

    private static Mark better(Mark one, Mark other) {
        return one.compareTo(other) >= 0 ? one : other;
    }

    private static long number(String words, long otherwise) {
        try {
            return Long.parseLong(words.trim());
        } catch (NumberFormatException e) {
            return otherwise;
        }
    }
}
