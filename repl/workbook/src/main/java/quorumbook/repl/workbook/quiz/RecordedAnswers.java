package quorumbook.repl.workbook.quiz;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.Lab;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.History;
import quorumbook.lessons.LessonId;
import quorumbook.lessons.Question;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.proof.Answer;
import quorumbook.repl.proof.AnswerFolder;
import quorumbook.repl.proof.Recordings;

/** The installed answers of one exercise, with their recordings. The student's edition has none. */
public record RecordedAnswers(List<Answer> all) {
    public RecordedAnswers {
        all = List.copyOf(all);
    }

    /** @throws quorumbook.repl.proof.ProofException if a file is not a valid answer */
    public static RecordedAnswers of(CourseContent content, LessonId lesson) {
        AnswerFolder folder = new AnswerFolder(content.answersFolder(lesson), content);
        Optional<Lab> installed = content.lab(lesson).filter(lab -> Files.isDirectory(folder.folder(lab)));
        return new RecordedAnswers(installed.map(folder::answers).orElse(List.of()));
    }

    public List<Answer> right() {
        return all.stream().filter(Answer::isRight).toList();
    }

    public Optional<Answer> named(String name) {
        return all.stream().filter(answer -> answer.name().equals(name)).findFirst();
    }

    /** A report of only the check that a question is about. Empty if the recording is not installed, or that check does not fail in it. */
    public Optional<Report> failure(Question.RecordedFailure claimedFailure) {
        return named(claimedFailure.answer())
                .flatMap(answer -> history(answer).map(history -> Report.of(answer.lab(), history)))
                .flatMap(report -> report.judged().stream()
                        .filter(judged -> judged.check().id().equals(claimedFailure.check()))
                        .filter(judged -> judged.verdict() instanceof Verdict.Fail)
                        .findFirst()
                        .map(judged -> new Report(
                                report.lab(), report.seed(), List.of(withoutAdvice(judged)), report.history())));
    }

    /** Removes the suggested command, because it would inspect the reader's own cluster instead of the recorded one. */
    private static Report.Judged withoutAdvice(Report.Judged judged) {
        return judged.verdict() instanceof Verdict.Fail fail
                ? new Report.Judged(judged.check(), new Verdict.Fail(fail.expected(), fail.actual(), "", fail.events()))
                : judged;
    }

    /** The answer's history. Empty if the recording is missing or damaged, which {@code prove --replay} reports to the author. */
    public static Optional<History> history(Answer answer) {
        try {
            return Optional.of(Recordings.read(answer).run().history());
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
