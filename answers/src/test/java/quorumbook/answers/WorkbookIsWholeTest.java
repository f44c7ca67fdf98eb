package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import quorumbook.labs.Check;
import quorumbook.labs.Lab;
import quorumbook.labs.catalogue.Catalogue;
import quorumbook.labs.kit.Project;
import quorumbook.lessons.Block;
import quorumbook.lessons.Lesson;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.proof.Answer;

/** Lesson, lab and answers of an exercise lie at equal paths and speak of the same things. */
class WorkbookIsWholeTest {
    private static final CourseContent BOOK = CourseContent.in(Answers.HOME);
    private static final String CATALOGUE = "labs/exercises/src/main/java/quorumbook/labs/catalogue/Catalogue.java";

    static List<Lab> labs() {
        return Catalogue.labs();
    }

    @ParameterizedTest
    @MethodSource("labs")
    void everyLabHasItsLesson(Lab lab) {
        assertThat(BOOK.syllabus().lessons())
                .as("write lessons/%s.md and list it in lessons/syllabus.yaml", lab.id())
                .contains(LessonId.of(lab.id().toString()));
    }

    @Test
    void everyLessonWithAnExerciseHasItsLab() {
        assertThat(BOOK.syllabus().lessons())
                .filteredOn(id -> hasExercise(BOOK.lesson(id)) && BOOK.lab(id).isEmpty())
                .as(
                        "these lessons have blocks ```check or ```predict, or show given values, but no lab: list the lab "
                                + "of that id in %s, or take them out",
                        CATALOGUE)
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("labs")
    void aLessonGivesHintsForEachCheckOfItsLab(Lab lab) {
        assertThat(lesson(lab).checks().stream().map(Block.CheckHints::check))
                .as("lessons/%s.md needs one block ```check ID for each check of its lab, and no other", lab.id())
                .containsExactlyInAnyOrderElementsOf(
                        lab.checksWithExtended().stream().map(Check::id).toList());
    }

    @ParameterizedTest
    @MethodSource("labs")
    void aLessonAsksTheQuestionsOfItsLab(Lab lab) {
        assertThat(lesson(lab).predictions().stream().map(Block.Predict::id))
                .as("lessons/%s.md needs one block ```predict ID for each question of its lab, and no other", lab.id())
                .containsExactlyInAnyOrderElementsOf(lab.questions().keySet());
    }

    @ParameterizedTest
    @MethodSource("labs")
    void aLessonShowsOnlyValuesThatItsLabGives(Lab lab) {
        assertThat(lab.given(1).values().keySet())
                .as("lessons/%s.md names a value that its lab does not give", lab.id())
                .containsAll(lesson(lab).placeholders());
    }

    @ParameterizedTest
    @MethodSource("labs")
    void anExerciseHasTwoRightAnswersAndWrongOnes(Lab lab) {
        assertThat(Answers.right(lab))
                .as("answers/%s needs two different right answers (*.jsh)", lab.id())
                .hasSizeGreaterThanOrEqualTo(2);
        assertThat(Answers.wrong(lab))
                .as("answers/%s/wrong needs the wrong answers that the checks refuse", lab.id())
                .isNotEmpty();
    }

    @ParameterizedTest
    @MethodSource("labs")
    void everyWrongAnswerNamesItsCheckAndHasAnApprovedPage(Lab lab) {
        // Reading the answers already refuses one that names no check of the exercise.
        assertThat(Answers.wrong(lab).stream().map(Answer::pageFile))
                .as("write the missing pages with ./quorumbook prove %s --replay --approve, and read them", lab.id())
                .filteredOn(Files::notExists)
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("labs")
    void everyCheckCatchesAWrongAnswer(Lab lab) {
        List<String> caught = Answers.wrong(lab).stream()
                .map(Answer::caughtBy)
                .flatMap(Optional::stream)
                .toList();
        assertThat(caught)
                .as("answers/%s/wrong needs, for each check, a wrong answer that it catches", lab.id())
                .containsAll(lab.checksWithExtended().stream().map(Check::id).toList());
    }

    @ParameterizedTest
    @MethodSource("labs")
    void aCodeExerciseHasAStarterFileThatFails(Lab lab) {
        boolean hasStarter = BOOK.starter(LessonId.of(lab.id().toString())).isPresent();
        assertThat(hasStarter)
                .as("lessons/%s.starter.jsh exists if the learner begins a program", lab.id())
                .isEqualTo(lab.programs() > 0 && Project.stageBefore(lab).isEmpty());
        assertThat(Answers.wrong(lab).stream().anyMatch(answer -> answer.text().contains(Answer.STARTER)))
                .as("answers/%s/wrong has an answer with the line %s", lab.id(), Answer.STARTER)
                .isEqualTo(hasStarter);
    }

    @ParameterizedTest
    @MethodSource("labs")
    void aLaterStageRefusesTheAnswerOfTheStageBefore(Lab lab) {
        assertThat(Answers.wrong(lab).stream().anyMatch(answer -> answer.text().contains(Answer.PREVIOUS_STAGE)))
                .as("answers/%s/wrong has an answer with the line %s", lab.id(), Answer.PREVIOUS_STAGE)
                .isEqualTo(Project.stageBefore(lab).isPresent());
    }

    /** The proof runs them then, on real servers. */
    @ParameterizedTest
    @MethodSource("labs")
    void aWrongAnswerIsTheLessonItself(Lab lab) {
        assertThat(Answers.wrong(lab))
                .as(
                        "answers/%s/wrong needs an answer whose second line is %s: so the lesson's run blocks are tried",
                        lab.id(), Answer.LESSON_LINES)
                .anyMatch(Answer::runsLessonLines);
    }

    @Test
    void everyFileAmongTheAnswersIsAnAnswerOfAnExerciseOrItsRecordingOrItsPage() throws IOException {
        Set<Path> known = new HashSet<>();
        for (Answer answer : Answers.all()) {
            known.add(answer.folder().resolve(answer.name() + ".jsh"));
            known.add(answer.recordingFile());
            answer.caughtBy().ifPresent(check -> known.add(answer.pageFile()));
        }

        try (Stream<Path> files = Files.walk(Answers.FOLDER)) {
            assertThat(files.filter(WorkbookIsWholeTest::isAmongTheAnswers).filter(file -> !known.contains(file)))
                    .as(
                            "these files belong to no answer of an exercise in %s: move them to answers/TRACK/NAME or "
                                    + "answers/TRACK/NAME/wrong, name them after their answer, or delete them",
                            CATALOGUE)
                    .isEmpty();
        }
    }

    private static boolean isAmongTheAnswers(Path file) {
        Path relative = Answers.FOLDER.relativize(file);
        String name = file.getFileName().toString();
        return Files.isRegularFile(file)
                && !relative.startsWith("src")
                && !relative.startsWith("target")
                && (name.endsWith(".jsh") || (relative.getNameCount() > 1 && !name.startsWith(".")));
    }

    private static boolean hasExercise(Lesson lesson) {
        return !lesson.checks().isEmpty()
                || !lesson.predictions().isEmpty()
                || !lesson.placeholders().isEmpty();
    }

    private static Lesson lesson(Lab lab) {
        return BOOK.lesson(LessonId.of(lab.id().toString()));
    }
}
