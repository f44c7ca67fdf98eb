package quorumbook.repl.workbook;

import java.time.Clock;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import quorumbook.labs.kit.Message;
import quorumbook.lessons.LessonId;
import quorumbook.lessons.Question;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.quiz.QuizAnswer;
import quorumbook.repl.workbook.quiz.ReviewSchedule;

/** Determines which quiz questions are unlocked and which are due for review, and stores the answers. */
public final class Quizzes {
    private final CourseContent content;
    private final LearnerData data;
    private final Clock clock;

    /** A question, in English, with the lesson that it belongs to. */
    public record Item(LessonId lesson, Question question) {}

    Quizzes(CourseContent content, LearnerData data, Clock clock) {
        this.content = content;
        this.data = data;
        this.clock = clock;
    }

    /** Whether the quiz is unlocked: a lesson must be opened, and its exercise, if any, passed. Questions may reveal the solution. */
    public boolean isUnlocked(LessonId lesson) {
        return isUnlocked(lesson, data.progress().summary());
    }

    private boolean isUnlocked(LessonId lesson, ProgressSummary progressSummary) {
        return progressSummary
                .lesson(lesson.toString())
                .filter(saved -> saved.status() == ProgressSummary.LessonStatus.PASSED
                        || content.lab(lesson).isEmpty())
                .isPresent();
    }

    public List<Item> of(LessonId lesson) {
        return content.lesson(lesson).questions().stream()
                .map(question -> new Item(lesson, question))
                .toList();
    }

    /** The questions that are due for review, the longest overdue first. */
    public List<Item> due() {
        LocalDate today = LocalDate.now(clock);
        return schedule().stream()
                .filter(entry -> !entry.due().isAfter(today))
                .flatMap(entry -> item(entry).stream())
                .toList();
    }

    /** The days until the next question is due for review. Empty if no question has been answered. */
    public Optional<Long> daysUntilNext() {
        return schedule().stream()
                .filter(entry -> item(entry).isPresent())
                .findFirst()
                .map(entry -> ChronoUnit.DAYS.between(LocalDate.now(clock), entry.due()));
    }

    /** The first unlocked lesson that has a question without any answer. */
    public Optional<LessonId> firstUnanswered() {
        ProgressSummary progressSummary = data.progress().summary();
        Set<Item> answered =
                schedule().stream().flatMap(entry -> item(entry).stream()).collect(Collectors.toSet());
        return content.syllabus().lessons().stream()
                .filter(lesson -> isUnlocked(lesson, progressSummary) && !answered.containsAll(of(lesson)))
                .findFirst();
    }

    /** A one-line reminder if questions are due for review, or else an empty page. */
    public Page reminder() {
        int count = due().size();
        return count == 0
                ? Page.empty()
                : Page.of(Span.strong(
                        count == 1
                                ? Message.of("1 question is due. /review asks it.")
                                : Message.of("{0} questions are due. /review asks them.", count)));
    }

    /** @param option its index in {@link Question#options} */
    public void answer(Item item, int option) {
        Question question = item.question();
        QuizAnswer answer = new QuizAnswer(
                clock.instant(),
                item.lesson(),
                question.id(),
                option + 1,
                question.options().get(option).isRight());
        data.progress().answered(answer);
        data.classroom().progress().answered(item.lesson(), question.id(), answer.option());
    }

    private List<ReviewSchedule.Entry> schedule() {
        return ReviewSchedule.of(data.progress().summary().quizAnswers(), clock.getZone());
    }

    /** Empty if the course no longer has that question. */
    private Optional<Item> item(ReviewSchedule.Entry entry) {
        return content.syllabus().lessons().contains(entry.lesson())
                ? of(entry.lesson()).stream()
                        .filter(item -> item.question().id().equals(entry.question()))
                        .findFirst()
                : Optional.empty();
    }
}
