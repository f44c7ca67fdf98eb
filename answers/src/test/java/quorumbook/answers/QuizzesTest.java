package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.labs.Lab;
import quorumbook.lessons.AnswerNote;
import quorumbook.lessons.Lesson;
import quorumbook.lessons.LessonId;
import quorumbook.lessons.Lint;
import quorumbook.lessons.Question;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.proof.Answer;
import quorumbook.repl.workbook.quiz.QuestionProof;
import quorumbook.repl.workbook.quiz.RecordedAnswers;

/** The questions and the sentences for /compare, of the exercises that {@code -Dlab} selects. */
class QuizzesTest {
    static List<Lab> labs() {
        return Answers.selectedLabs();
    }

    @ParameterizedTest
    @MethodSource("labs")
    void questionsAreWellFormedAndAgreeWithTheRecordings(Lab lab) {
        Lesson lesson = lesson(lab);

        assertThat(Lint.ofLesson(lesson.source())).isEmpty();
        assertThat(QuestionProof.problems(lesson, new RecordedAnswers(Answers.of(lab))))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("labs")
    void everyExerciseHasTwoToFourQuestionsAndSaysWhenToChooseTwoAnswers(Lab lab) {
        Lesson lesson = lesson(lab);

        assertThat(lesson.questions())
                .as("the quiz blocks of %s; see docs/authoring/lessons.md", lesson.source())
                .hasSizeBetween(2, 4)
                .anyMatch(question -> question.recording().isPresent());
        assertThat(lesson.answerNotes())
                .as("the compare blocks of %s", lesson.source())
                .hasSizeGreaterThanOrEqualTo(2);
    }

    /** Chance gives a quarter with four options, and a third with three. */
    @ParameterizedTest
    @ValueSource(strings = {"en", "zh"})
    void choosingTheLongestOrTheShortestOptionIsNoStrategy(String language) {
        Translator translator = Answers.BOOK.languages().load(language);
        List<Question> questions = Answers.BOOK.syllabus().lessons().stream()
                .flatMap(id -> translator.lesson(Answers.BOOK.lesson(id)).questions().stream())
                .toList();
        Comparator<Question.Option> byLength =
                Comparator.comparingInt(option -> option.text().length());

        for (Comparator<Question.Option> order : List.of(byLength, byLength.reversed())) {
            long wins = questions.stream()
                    .filter(question -> Collections.max(
                                    question.options(), order.thenComparing(option -> !option.isRight()))
                            .isRight())
                    .count();
            assertThat(100 * wins / questions.size())
                    .as(
                            "percent of the questions whose right option is the %s",
                            order.equals(byLength) ? "longest" : "shortest")
                    .isLessThanOrEqualTo(40);
        }
    }

    /** The student's edition has the lessons, and so the questions. */
    @ParameterizedTest
    @MethodSource("labs")
    void questionsShowAtMostHalfOfARightAnswer(Lab lab) {
        Lesson lesson = lesson(lab);
        String known = compact(Answers.BOOK.starter(lesson.id()).orElse("")
                + lesson.blocks().stream()
                        .flatMap(block -> block.texts().stream())
                        .collect(Collectors.joining()));
        String shown =
                compact(lesson.questions().stream().map(Question::toString).collect(Collectors.joining())
                        + lesson.answerNotes().stream().map(AnswerNote::text).collect(Collectors.joining()));

        for (Answer answer : Answers.right(lab)) {
            List<String> secret = answer.text()
                    .lines()
                    .map(QuizzesTest::compact)
                    .filter(line -> !line.startsWith("//") && line.length() > 12 && !known.contains(line))
                    .toList();
            assertThat(secret)
                    .filteredOn(shown::contains)
                    .as("lines of %s in the questions; leave some out with ...", answer.id())
                    .hasSizeLessThanOrEqualTo(secret.size() / 2);
        }
    }

    private static String compact(String text) {
        return text.replaceAll("\\s", "");
    }

    private static Lesson lesson(Lab lab) {
        return Answers.BOOK.lesson(LessonId.of(lab.id().toString()));
    }
}
