package quorumbook.repl.grading.batch;

import java.nio.file.Files;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.io.Unexpected;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.proof.Answer;
import quorumbook.repl.proof.AnswerFolder;
import quorumbook.repl.proof.ProofException;

/** The code of an exercise that comes from the course and not from a learner: starter, examples and published answers. */
record CourseCode(CourseContent content, LessonId exercise) {
    /**
     * Returns the starter code, the model answer of the project's previous stage, and the lesson's examples. An example of another lesson
     * is included if a submission contains it, because {@code /submit} includes the helper methods that a program uses.
     */
    Stream<String> providedCode(Collection<String> submissions) {
        Stream<String> start = Stream.of(
                        content.starter(content.firstStage(exercise)),
                        content.stageBefore(exercise).flatMap(content::answer))
                .flatMap(Optional::stream);
        Stream<String> otherLessonsExamples = content.syllabus().lessons().stream()
                .flatMap(this::examples)
                .filter(example -> submissions.stream().anyMatch(text -> text.contains(example)));
        return Stream.of(start, examples(exercise), otherLessonsExamples)
                .flatMap(code -> code)
                .distinct();
    }

    private Stream<String> examples(LessonId lesson) {
        return content.javaExamples(lesson).stream().map(run -> run.source().strip());
    }

    /** The installed right answers, the model answer first. Built-in answers are public, so they count even if the course hides them. */
    List<Answer> answers() {
        AnswerFolder folder = new AnswerFolder(content.answersFolder(exercise), content);
        try {
            return content
                    .lab(exercise)
                    .filter(lab -> Files.isDirectory(folder.folder(lab)))
                    .map(folder::answers)
                    .orElse(List.of())
                    .stream()
                    .filter(Answer::isRight)
                    .sorted(Comparator.comparing(Answer::name))
                    .toList();
        } catch (ProofException e) {
            Unexpected.log("Submissions are not compared with the answers of " + exercise + ".", e);
            return List.of();
        }
    }
}
