package quorumbook.repl.classroom.room;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import quorumbook.lessons.Question;
import quorumbook.repl.classroom.protocol.CheckSummary;
import quorumbook.repl.classroom.protocol.ExerciseProgress;
import quorumbook.repl.classroom.protocol.Limits;
import quorumbook.repl.classroom.protocol.ProgressUpdate;
import quorumbook.repl.classroom.protocol.SafeText;

/**
 * Applies a workbook's progress update to a learner. Only ids of the teacher's course are accepted, which bounds what a learner can store.
 * Progress that a restarted workbook no longer reports is retained, and an update that arrives twice changes nothing.
 */
final class ProgressMerge {
    private ProgressMerge() {}

    static Learner apply(Learner before, ProgressUpdate update, Curriculum curriculum, Instant now) {
        String lesson = curriculum.lessons().containsKey(update.lesson()) ? update.lesson() : "";
        boolean opened = update.first() || !lesson.equals(before.activity().lesson());
        Learner learner = opened ? before.withActivity(Activity.opened(lesson, now)) : before;
        for (ExerciseProgress reported : update.exercises()) {
            Optional<Curriculum.Exercise> exercise = curriculum.exercise(reported.exercise());
            if (exercise.isPresent()) {
                learner = apply(learner, reported, exercise.get(), now);
            }
        }
        return learner;
    }

    private static Learner apply(
            Learner learner, ExerciseProgress reported, Curriculum.Exercise exercise, Instant now) {
        ExerciseProgress old = learner.progress(exercise.id())
                .orElseGet(() -> new ExerciseProgress(exercise.id(), false, false, 0, 0, Optional.empty(), Map.of()));
        boolean checkedAgain = reported.checks() > old.checks();
        Optional<CheckSummary> check = reported.lastCheck().map(each -> withKnownIdsOnly(each, exercise));
        Map<String, String> predictions = new HashMap<>(old.predictions());
        reported.predictions().forEach((question, answer) -> {
            if (exercise.questions().containsKey(question)) {
                predictions.put(question, SafeText.line(answer, Limits.PREDICTION_LENGTH));
            }
        });
        // A program that compiles again has no verdict until it is checked.
        Optional<CheckSummary> earlier = old.lastCheck().filter(each -> !each.equals(CheckSummary.NOT_COMPILED));
        Learner merged = learner.withProgress(new ExerciseProgress(
                exercise.id(),
                old.started() || reported.started(),
                old.passed() || reported.passed(),
                Math.max(old.checks(), reported.checks()),
                Math.max(old.hints(), reported.hints()),
                checkedAgain || check.isPresent() ? check : earlier,
                predictions,
                quizChoices(old, reported, exercise)));
        return checkedAgain
                        && check.isPresent()
                        && exercise.id().equals(learner.activity().lesson())
                ? merged.withActivity(learner.activity().afterCheck(check.get(), now))
                : merged;
    }

    private static Optional<Map<String, Integer>> quizChoices(
            ExerciseProgress old, ExerciseProgress reported, Curriculum.Exercise exercise) {
        Map<String, Integer> choices = new HashMap<>(old.quizChoices().orElse(Map.of()));
        for (Question question : exercise.quiz()) {
            reported.quizChoices()
                    .map(chosen -> chosen.get(question.id()))
                    .filter(position ->
                            position >= 1 && position <= question.options().size())
                    .ifPresent(position -> choices.putIfAbsent(question.id(), position));
        }
        return Optional.of(choices).filter(chosen -> !chosen.isEmpty());
    }

    private static CheckSummary withKnownIdsOnly(CheckSummary check, Curriculum.Exercise exercise) {
        return new CheckSummary(
                check.result(),
                check.achieved(),
                exercise.claims().keySet().stream()
                        .filter(check.failed()::contains)
                        .toList(),
                check.mistake().filter(exercise.mistakes()::containsKey));
    }
}
