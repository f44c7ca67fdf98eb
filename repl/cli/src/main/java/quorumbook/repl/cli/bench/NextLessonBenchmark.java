package quorumbook.repl.cli.bench;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Progress;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.proof.Answer;
import quorumbook.repl.proof.AnswerFolder;
import quorumbook.repl.runtime.AppContext;
import quorumbook.repl.workbook.Step;

/** Measures {@code /next} to a lesson that needs three new brokers, ten seconds after an exercise on one broker was solved. */
final class NextLessonBenchmark implements SpeedBenchmark {
    private static final Figure NEXT =
            new Figure("next-lesson", "/next to usable servers, 10 s after a pass", Unit.SECONDS);
    private static final LessonId SOLVED_EXERCISE =
            LessonId.parse("kafka/first-client").orElseThrow();
    private static final Duration READING_TIME = Duration.ofSeconds(10);

    private final AppContext app;
    private final CourseContent content;

    NextLessonBenchmark(AppContext app, CourseContent content) {
        this.app = app;
        this.content = content;
    }

    @Override
    public List<Figure> figures() {
        return List.of(NEXT);
    }

    @Override
    public Optional<String> skipReason() {
        return GradedClass.skipReason(content, SOLVED_EXERCISE)
                .or(() -> StartUpBenchmark.terminalObstacle(app.places()));
    }

    @Override
    public void prepare(Set<String> wanted, Progress progress) {
        SpeedBenchmark.warm(app.chosenRuntime().backend(), app.run(), progress);
    }

    @Override
    public Map<String, Double> measureQuorumbook(Set<String> wanted) throws Exception {
        Answer answer = new AnswerFolder(content.answersFolder(SOLVED_EXERCISE), content)
                .answers(content.lab(SOLVED_EXERCISE).orElseThrow())
                .get(0);
        try (TimedPrompt prompt = TimedPrompt.start(app, answer)) {
            prompt.await("first-client> ");
            // Go to the last step, because /next leaves the lesson only from there.
            prompt.enter("/goto " + SOLVED_EXERCISE + " "
                    + Step.of(content.lesson(SOLVED_EXERCISE)).size());
            prompt.load(answer);
            prompt.enter("/check");
            prompt.await("Solved\\.");
            Eventually.pause(READING_TIME, "the learner reads");

            prompt.enter("/next");
            double secondsUntilLessonText = prompt.await("topics-and-order> ");
            // /predict waits for the servers but not for the agent JVM, so its reply shows when the servers are usable.
            prompt.enter("/predict order-within partition");
            return Map.of(NEXT.name(), secondsUntilLessonText + prompt.await("Locked in"));
        }
    }
}
