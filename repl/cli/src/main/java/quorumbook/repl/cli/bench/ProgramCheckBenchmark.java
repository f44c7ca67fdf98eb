package quorumbook.repl.cli.bench;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.Lab;
import quorumbook.labs.catalogue.Catalogue;
import quorumbook.labs.cluster.Progress;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.proof.Answer;
import quorumbook.repl.proof.AnswerFolder;
import quorumbook.repl.runtime.AppContext;

/** Measures how long {@code /check} of a program takes: for each exercise's model answer, and a wrong answer of every third exercise. */
final class ProgramCheckBenchmark implements SpeedBenchmark {
    private static final Figure REPEATED_FAILURE = seconds("loop-again", "the same failure after an edit, median", 3);
    private static final Figure REPEATED_ZOOKEEPER_FAILURE =
            seconds("loop-again-zookeeper", "the same for ZooKeeper", 2);
    private static final Figure FIRST_FAILURE = seconds("loop-first", "the first failure is shown, median", 7);
    private static final Figure TIMEOUT = seconds("loop-timeout", "a timeout is shown, the slower of two", 15);
    private static final Figure RIGHT_ANSWER = seconds("loop-right", "a right program, median", 7);
    private static final Figure SLOW_RIGHT_ANSWERS =
            new Figure("loop-right-slow", "right programs over 20 s", Unit.COUNT, new Goal.Below(3));
    private static final int SLOW_SECONDS = 20;
    private static final int WRONG_ANSWER_INTERVAL = 3;
    private static final Set<String> ANSWERS_THAT_TIME_OUT = Set.of(
            "zookeeper/lock/waits-for-its-lost-session", "kafka/consumer-groups/reports-only-the-added-partitions");

    private static final String SOLVED = "Solved\\.";
    private static final String FAILED = "Not yet\\.";
    private static final String VERDICT = SOLVED + "|" + FAILED + "|could not reach a result";

    /** The regex's second alternative is the wording of an older checkout, which may be the baseline. */
    private static final String FAILURE_SHOWN = "confirming: |A case has failed|" + VERDICT;

    private final AppContext app;
    private final CourseContent content;
    private final List<String> skippedAnswers = new ArrayList<>();
    private Progress progress = Progress.silent();

    ProgramCheckBenchmark(AppContext app, CourseContent content) {
        this.app = app;
        this.content = content;
    }

    private static Figure seconds(String name, String what, double goal) {
        return new Figure(name, what, Unit.SECONDS, new Goal.Below(goal));
    }

    @Override
    public List<Figure> figures() {
        return List.of(
                REPEATED_FAILURE, REPEATED_ZOOKEEPER_FAILURE, FIRST_FAILURE, TIMEOUT, RIGHT_ANSWER, SLOW_RIGHT_ANSWERS);
    }

    @Override
    public String baselineDescription() {
        return TimedPrompt.baseline().map(folder -> "the checkout in " + folder).orElse("");
    }

    @Override
    public String legend() {
        return SpeedBenchmark.super.legend()
                + (skippedAnswers.isEmpty()
                        ? ""
                        : " Left out, because the verdict was not as declared: " + skippedAnswers);
    }

    @Override
    public Optional<String> skipReason() {
        return TimedPrompt.skipReason(app, content);
    }

    @Override
    public void prepare(Set<String> wanted, Progress listener) {
        progress = listener;
        app.chosenRuntime().backend().warm(app.run());
    }

    @Override
    public Map<String, Double> measureQuorumbook(Set<String> wanted) throws Exception {
        return measure(app.places().home(), wanted);
    }

    @Override
    public Map<String, Double> measureBaseline(Set<String> wanted) throws Exception {
        Optional<Path> baseline = TimedPrompt.baseline();
        return baseline.isPresent() ? measure(baseline.get(), wanted) : Map.of();
    }

    private Map<String, Double> measure(Path home, Set<String> wanted) throws Exception {
        List<Lab> programs =
                Catalogue.labs().stream().filter(lab -> lab.programs() > 0).toList();
        MeasuredValues times = new MeasuredValues();
        Map<String, Double> values = new HashMap<>(Map.of(SLOW_RIGHT_ANSWERS.name(), 0.0));
        for (int index = 0; index < programs.size(); index++) {
            Lab lab = programs.get(index);
            List<Answer> answers =
                    new AnswerFolder(content.answersFolder(LessonId.of(lab.id().toString())), content).answers(lab);
            List<Answer> wrong = answers.stream()
                    .filter(each -> each.caughtBy().isPresent() && !each.failsOnlyExtended())
                    .toList();
            for (Answer answer : answers) {
                if (answer.name().equals("answer") && wantsAny(wanted, RIGHT_ANSWER, SLOW_RIGHT_ANSWERS)) {
                    for (double seconds : check(home, answer, 1)) {
                        times.add(Map.of(RIGHT_ANSWER.name(), seconds));
                        values.merge(SLOW_RIGHT_ANSWERS.name(), seconds > SLOW_SECONDS ? 1.0 : 0, Double::sum);
                    }
                } else if (ANSWERS_THAT_TIME_OUT.contains(answer.id()) && wantsAny(wanted, TIMEOUT)) {
                    check(home, answer, 1).forEach(seconds -> values.merge(TIMEOUT.name(), seconds, Math::max));
                }
            }
            if (index % WRONG_ANSWER_INTERVAL == 1
                    && wantsAny(wanted, FIRST_FAILURE, REPEATED_FAILURE, REPEATED_ZOOKEEPER_FAILURE)) {
                times.add(failTwice(home, wrong.get(wrong.size() / 2)));
            }
        }
        figures().forEach(each -> times.median(each.name()).ifPresent(median -> values.put(each.name(), median)));
        return values;
    }

    private static boolean wantsAny(Set<String> wanted, Figure... figures) {
        return List.of(figures).stream().anyMatch(figure -> wanted.contains(figure.name()));
    }

    private Map<String, Double> failTwice(Path home, Answer wrong) throws Exception {
        List<Double> seconds = check(home, wrong, 2);
        if (seconds.isEmpty()) {
            return Map.of();
        }
        Map<String, Double> values =
                new HashMap<>(Map.of(FIRST_FAILURE.name(), seconds.get(0), REPEATED_FAILURE.name(), seconds.get(1)));
        if (wrong.lab().id().track().equals("zookeeper")) {
            values.put(REPEATED_ZOOKEEPER_FAILURE.name(), seconds.get(1));
        }
        return values;
    }

    /**
     * Loads and checks the answer {@code times} times in one new workbook. Returns the seconds until each check showed its pass or failure,
     * or an empty list if a verdict was not as declared.
     */
    private List<Double> check(Path home, Answer answer, int times) throws Exception {
        List<Double> seconds = new ArrayList<>();
        try (TimedPrompt prompt = TimedPrompt.start(app, home, answer)) {
            while (seconds.size() < times) {
                prompt.load(answer);
                prompt.enter("/check");
                double secondsUntilShown = prompt.await(answer.isRight() ? VERDICT : FAILURE_SHOWN);
                prompt.await("(?s)(" + VERDICT + ").*" + answer.exercise().name() + "> ");
                if (!prompt.shows(answer.isRight() ? SOLVED : FAILED)) {
                    skippedAnswers.add(answer.id() + " in " + home);
                    return List.of();
                }
                seconds.add(secondsUntilShown);
                progress.phase(String.format(
                        Locale.ROOT, "%s, check %d: %.1f s", answer.id(), seconds.size(), secondsUntilShown));
            }
        }
        return seconds;
    }

    @Override
    public void close() {}
}
