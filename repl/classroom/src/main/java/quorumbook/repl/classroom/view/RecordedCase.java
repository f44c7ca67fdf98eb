package quorumbook.repl.classroom.view;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.Report;
import quorumbook.labs.text.Texts;
import quorumbook.lessons.LessonId;
import quorumbook.repl.classroom.room.Curriculum;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.grading.report.KnownMistakes.Mistake;
import quorumbook.repl.page.failure.FailedCheck;
import quorumbook.repl.page.failure.FailurePage;
import quorumbook.repl.page.failure.SourceFile;
import quorumbook.repl.proof.Answer;
import quorumbook.repl.proof.AnswerFolder;
import quorumbook.repl.proof.ProofException;
import quorumbook.repl.proof.Recordings;

/** The page of one of the course's wrong answers, for the projector. It is built from the course alone, so it has no learner's data. */
public record RecordedCase(Curriculum.Exercise exercise, Mistake mistake, boolean showsCode, ProblemView problem) {
    /**
     * @param showsCode whether to show the code, which may reveal the solution because most of a wrong answer is right
     * @throws IllegalArgumentException with a message for the teacher
     */
    public static RecordedCase of(Curriculum curriculum, String exerciseId, String name, boolean showsCode) {
        Curriculum.Exercise exercise = curriculum.exercise(exerciseId).orElseThrow(RecordedCase::noSuchAnswer);
        Mistake mistake = mistakes(exercise).stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(RecordedCase::noSuchAnswer);
        try {
            Answer answer = answer(curriculum.content(), LessonId.of(exerciseId), name);
            return new RecordedCase(exercise, mistake, showsCode, problem(answer, showsCode ? answer.text() : ""));
        } catch (IOException | ProofException e) {
            throw new IllegalArgumentException(
                    Texts.of(
                            "The recording of {0} cannot be read ({1}). quorumbook prove --record writes it.",
                            name, e.getMessage()),
                    e);
        }
    }

    private static IllegalArgumentException noSuchAnswer() {
        return new IllegalArgumentException("The course has no such wrong answer. Choose one on the class's page.");
    }

    private static Answer answer(CourseContent content, LessonId exercise, String name) {
        return new AnswerFolder(content.answersFolder(exercise), content)
                .answers(content.lab(exercise).orElseThrow()).stream()
                        .filter(each -> each.name().equals(name))
                        .findFirst()
                        .orElseThrow(RecordedCase::noSuchAnswer);
    }

    private static ProblemView problem(Answer answer, String code) throws IOException {
        Report fullReport =
                Report.of(answer.lab(), Recordings.read(answer).run().history());
        List<Report.Judged> catchingChecks = fullReport.judged().stream()
                .filter(each ->
                        answer.caughtBy().equals(Optional.of(each.check().id())))
                .toList();
        Report report = new Report(fullReport.lab(), fullReport.seed(), catchingChecks, fullReport.history());
        return new ProblemView(
                code,
                List.of(),
                FailedCheck.allOf(report).stream().findFirst(),
                FailurePage.of(report, List.of(new SourceFile("", code))));
    }

    /** Returns all known mistakes of the exercise. The realistic mistakes, which a learner might make, come first. */
    public static List<Mistake> mistakes(Curriculum.Exercise exercise) {
        return exercise.mistakes().values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(each -> !each.isRealistic()))
                .toList();
    }

    static String link(Curriculum.Exercise exercise, Mistake mistake) {
        return "case?exercise=" + exercise.id() + "&answer="
                + URLEncoder.encode(mistake.name(), StandardCharsets.UTF_8);
    }
}
