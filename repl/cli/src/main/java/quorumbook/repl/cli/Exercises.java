package quorumbook.repl.cli;

import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import quorumbook.labs.catalogue.Catalogue;
import quorumbook.labs.kit.Message;
import quorumbook.labs.machine.Platform;
import quorumbook.lessons.LessonId;
import quorumbook.lessons.Nearest;
import quorumbook.repl.attempt.Submission;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.grading.intake.Intakes;

/** Resolves the names of exercises that were given on the command line. */
final class Exercises {
    private Exercises() {}

    /** Returns the exercises with these names, or all if there are no names, in the order of the syllabus. */
    static List<LessonId> named(List<String> names, CourseContent content, CommandSpec spec) {
        List<LessonId> wanted =
                names.stream().map(name -> named(name, content, spec)).toList();
        return content.exercises().stream()
                .filter(each -> wanted.isEmpty() || wanted.contains(each))
                .toList();
    }

    /** Returns the exercise with that name. Otherwise throws a usage error that suggests the most similar name. */
    static LessonId named(String name, CourseContent content, CommandSpec spec) {
        content.customFolder().stream()
                .flatMap(course -> course.labs().stream())
                .map(lab -> LessonId.of(lab.id().toString()))
                .filter(customId ->
                        (customId.toString().equals(name) || customId.name().equals(name))
                                && content.syllabus().find(name).isEmpty())
                .findFirst()
                .ifPresent(customId -> {
                    throw Usage.wrong(
                            spec,
                            customId + " is not in the course's syllabus.yaml. Add it to the lessons of a track.");
                });
        LessonId id = content.syllabus()
                .find(name)
                .orElseThrow(() -> Usage.wrong(spec, unknownExerciseMessage(name, content)));
        if (content.lab(id).isEmpty()) {
            throw Usage.wrong(spec, Message.of("{0} is a lesson to read; there is nothing to check.", id));
        }
        return id;
    }

    private static String unknownExerciseMessage(String name, CourseContent content) {
        List<String> similarNames = Nearest.of(name, ids(content));
        return similarNames.isEmpty() || name.isEmpty()
                ? Message.of("There is no exercise '{0}'. {1} lab lists them.", name, Platform.LAUNCHER)
                : Message.of("There is no exercise '{0}'. Did you mean {1}?", name, similarNames.get(0));
    }

    /** Returns the exercise that the file's header names, or else the exercise that {@code grade} would derive from the file's name. */
    static LessonId answeredBy(Path file, String text, CourseContent content, CommandSpec spec) {
        List<String> ids = ids(content);
        return Submission.exercise(text, ids)
                .or(() -> Intakes.exerciseNamedBy(file, ids))
                .map(LessonId::of)
                .orElseThrow(() -> Usage.wrong(
                        spec,
                        Message.of(
                                "{0} does not say which exercise it answers. Name it: {1} check EXERCISE {0}",
                                file, Platform.LAUNCHER)));
    }

    private static List<String> ids(CourseContent content) {
        return content.exercises().stream().map(LessonId::toString).toList();
    }

    /** The candidates for shell completion. Picocli creates an instance at every start, so exercises are loaded only on iteration. */
    static final class Names implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Catalogue.labs().stream().map(lab -> lab.id().toString()).iterator();
        }
    }
}
