package quorumbook.repl.workbook.quiz;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import quorumbook.lessons.AnswerNote;
import quorumbook.lessons.Lesson;
import quorumbook.lessons.Question;
import quorumbook.repl.attempt.command.Verdicts;
import quorumbook.repl.proof.Answer;

/** Verifies that a lesson's {@code quiz} and {@code compare} blocks agree with the exercise's answers and their recordings. */
public final class QuestionProof {
    private final Lesson lesson;
    private final RecordedAnswers answers;
    private final List<String> problems = new ArrayList<>();

    private QuestionProof(Lesson lesson, RecordedAnswers answers) {
        this.lesson = lesson;
        this.answers = answers;
    }

    /** Each disagreement, with its file and line. */
    public static List<String> problems(Lesson lesson, RecordedAnswers answers) {
        QuestionProof proof = new QuestionProof(lesson, answers);
        lesson.answerNotes().forEach(proof::checkNote);
        for (Question question : lesson.questions()) {
            question.recording().ifPresent(claimedFailure -> proof.checkRecording(question, claimedFailure));
        }
        return List.copyOf(proof.problems);
    }

    private void checkNote(AnswerNote note) {
        List<String> names = answers.right().stream().map(Answer::name).toList();
        if (!names.contains(note.answer())) {
            add(note.line(), "there is no right answer '%s'; use one of %s".formatted(note.answer(), names));
        }
    }

    private void checkRecording(Question question, Question.RecordedFailure claimedFailure) {
        Optional<Answer> answer = answers.named(claimedFailure.answer()).filter(each -> !each.isRight());
        if (answer.isEmpty()) {
            List<String> names = answers.all().stream()
                    .filter(each -> !each.isRight())
                    .map(Answer::name)
                    .toList();
            add(
                    question.line(),
                    "there is no wrong answer '%s'; use one of %s".formatted(claimedFailure.answer(), names));
            return;
        }
        question.code().forEach(code -> checkExcerpt(question, code, answer.get()));
        Optional<String> failure = answers.failure(claimedFailure)
                .map(report -> Verdicts.claims(report).plainText());
        if (failure.isEmpty()) {
            add(
                    question.line(),
                    "no recording of %s fails the check '%s'; name a check that fails, or record the answer"
                            .formatted(claimedFailure.answer(), claimedFailure.check()));
        } else if (!withoutSpaces(failure.get()).contains(withoutSpaces(claimedFailure.quote()))) {
            add(
                    question.line(),
                    "the recorded failure does not contain '%s'; see whether the question is still true:\n%s"
                            .formatted(claimedFailure.quote(), failure.get()));
        }
    }

    /** Checks that the excerpt's parts between ellipses occur in the answer, in their order. Comments and layout may differ. */
    private void checkExcerpt(Question question, String excerpt, Answer answer) {
        String source = withoutSpaces(withoutComments(answer.text()));
        int from = 0;
        for (String part : withoutComments(excerpt.replace("// ...", "...")).split("\\.\\.\\.", -1)) {
            int found = source.indexOf(withoutSpaces(part), from);
            if (found < 0) {
                add(
                        question.line(),
                        "%s.jsh does not have this code here; copy it, and write ... for what you leave out:\n%s"
                                .formatted(answer.name(), part.strip()));
                return;
            }
            from = found + withoutSpaces(part).length();
        }
    }

    private static String withoutComments(String code) {
        return code.replaceAll("(?m)(^|\\s)//.*", "");
    }

    private static String withoutSpaces(String text) {
        return text.replaceAll("\\\\\\R|\\s", "");
    }

    private void add(int line, String problem) {
        problems.add(lesson.source() + ":" + line + ": " + problem);
    }
}
