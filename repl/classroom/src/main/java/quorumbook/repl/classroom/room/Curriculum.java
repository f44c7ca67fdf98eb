package quorumbook.repl.classroom.room;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import quorumbook.labs.Lab;
import quorumbook.labs.text.Texts;
import quorumbook.lessons.LessonId;
import quorumbook.lessons.Question;
import quorumbook.lessons.Syllabus;
import quorumbook.repl.classroom.protocol.CheckSummary;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.grading.report.KnownMistakes;

/**
 * The parts of the teacher's course that the classroom needs. An id that a workbook reports is accepted only if it is listed here.
 *
 * @param lessons the short name of each lesson, by its id
 * @param exercises the exercises in the order of the syllabus
 * @param content the course, which has the recorded wrong answers
 */
public record Curriculum(Map<String, String> lessons, List<Exercise> exercises, CourseContent content) {
    private static final int DEFAULT_MINUTES = 15;

    public Curriculum {
        lessons = Map.copyOf(lessons);
        exercises = List.copyOf(exercises);
    }

    /**
     * An exercise.
     *
     * @param chapter the title of its track, followed by the title of its chapter
     * @param estimate the time that the syllabus gives for it
     * @param claims what each check claims, by its id
     * @param questions the text of each question, by its id, in the exercise's order
     * @param mistakes the wrong answers that have a name, by their digest
     */
    public record Exercise(
            String id,
            String name,
            String chapter,
            Duration estimate,
            Map<String, String> claims,
            Map<String, String> questions,
            Map<String, List<KnownMistakes.Mistake>> mistakes,
            List<Question> quiz) {}

    public static Curriculum of(CourseContent content) {
        Map<String, String> lessons = new HashMap<>();
        List<Exercise> exercises = new ArrayList<>();
        Map<Path, Optional<KnownMistakes>> answers = new HashMap<>();
        for (Syllabus.Track track : content.syllabus().tracks()) {
            for (Syllabus.Chapter chapter : track.chapters()) {
                String title = chapter.title()
                        .map(own -> Texts.of("{0}: {1}", Texts.of(track.title()), Texts.of(own)))
                        .orElse(Texts.of(track.title()));
                for (Syllabus.Entry entry : chapter.entries()) {
                    LessonId id = entry.id();
                    lessons.put(id.toString(), content.syllabus().shortName(id));
                    content.lab(id)
                            .ifPresent(lab -> exercises.add(new Exercise(
                                    id.toString(),
                                    content.syllabus().shortName(id),
                                    title,
                                    Duration.ofMinutes(entry.minutes().orElse(DEFAULT_MINUTES)),
                                    claims(lab),
                                    new LinkedHashMap<>(lab.questions()),
                                    answers.computeIfAbsent(content.answersFolder(id), Curriculum::mistakesIn)
                                            .map(known -> known.byDigest(id.toString()))
                                            .orElse(Map.of()),
                                    content.lesson(id).questions())));
                }
            }
        }
        return new Curriculum(lessons, exercises, content);
    }

    private static Map<String, String> claims(Lab lab) {
        Map<String, String> claims = new LinkedHashMap<>();
        if (lab.programs() > 0) {
            claims.put(CheckSummary.DOES_NOT_COMPILE, "the program compiles, and has the methods of the task");
        }
        lab.checks().forEach(check -> claims.put(check.id(), check.claim()));
        return claims;
    }

    private static Optional<KnownMistakes> mistakesIn(Path answers) {
        try {
            return Optional.of(KnownMistakes.in(answers));
        } catch (IllegalArgumentException | UncheckedIOException e) {
            // Without the answers, the page still names the checks that fail.
            return Optional.empty();
        }
    }

    public Optional<Exercise> exercise(String id) {
        return exercises.stream().filter(each -> each.id().equals(id)).findFirst();
    }

    /** The lesson's own exercise, or else the next one, for which the lesson prepares. */
    public Optional<Exercise> exerciseFrom(String lesson) {
        return content.syllabus().lessons().stream()
                .map(LessonId::toString)
                .dropWhile(each -> !each.equals(lesson))
                .flatMap(each -> exercise(each).stream())
                .findFirst();
    }

    Set<String> mistakeDigests() {
        return exercises.stream()
                .flatMap(each -> each.mistakes().keySet().stream())
                .collect(Collectors.toSet());
    }
}
