package quorumbook.repl.classroom.view;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import quorumbook.lessons.Question;
import quorumbook.repl.classroom.room.Curriculum;
import quorumbook.repl.i18n.Translator;

/**
 * The learners' first answers to one question of {@code /quiz}.
 *
 * @param wrong the wrong options that at least one learner chose, the most frequent first
 */
public record QuizTally(String id, String question, int answered, List<WrongOption> wrong) {
    public record WrongOption(String text, String explanation, int learners) {}

    public int right() {
        return answered - wrong.stream().mapToInt(WrongOption::learners).sum();
    }

    /** Returns a tally for each question that at least one learner has answered. */
    static List<QuizTally> of(Curriculum.Exercise exercise, List<LearnerStatus> learners) {
        return exercise.quiz().stream()
                .map(question -> of(exercise.id(), question, learners))
                .filter(tally -> tally.answered() > 0)
                .toList();
    }

    private static QuizTally of(String exercise, Question question, List<LearnerStatus> learners) {
        List<Integer> choices = learners.stream()
                .flatMap(each -> each.learner().progress(exercise).stream())
                .flatMap(progress -> progress.quizChoices().stream())
                .flatMap(chosen -> Optional.ofNullable(chosen.get(question.id())).stream())
                .filter(position -> position <= question.options().size())
                .toList();
        List<WrongOption> wrong = new ArrayList<>();
        for (int index = 0; index < question.options().size(); index++) {
            Question.Option option = question.options().get(index);
            int count = Collections.frequency(choices, index + 1);
            if (!option.isRight() && count > 0) {
                wrong.add(new WrongOption(plain(option.text()), plain(option.explanation()), count));
            }
        }
        wrong.sort(Comparator.comparingInt(WrongOption::learners).reversed());
        return new QuizTally(question.id(), plain(question.text()), choices.size(), wrong);
    }

    /** Translates the text and removes its code blocks, because the quiz panel of the teacher's page is too narrow for code. */
    private static String plain(String markdown) {
        return Translator.current()
                .markdown(markdown)
                .replaceAll("(?ms)^(```|~~~).*?^\\1", "")
                .replace("`", "")
                .strip();
    }
}
