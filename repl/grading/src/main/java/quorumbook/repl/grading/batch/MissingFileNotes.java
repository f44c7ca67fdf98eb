package quorumbook.repl.grading.batch;

import java.io.IOException;
import java.util.List;
import quorumbook.labs.history.Sentence;
import quorumbook.lessons.LessonId;
import quorumbook.repl.grading.intake.Intakes;
import quorumbook.repl.grading.rubric.Scored;

/** Adds notes that explain why an autograder found no answer in a submission. The student sees nothing but the autograder's results. */
final class MissingFileNotes {
    private static final int MAX_NAMES = 12;

    private MissingFileNotes() {}

    /** For a single learner's submission, adds notes on the expected and the received files to each result without an answer. */
    static List<Scored> addTo(List<Scored> results, GradeRequest request) throws IOException {
        boolean areAllFromThisSubmission = request.isOneSubmission() && areOfOneLearner(results);
        if (!areAllFromThisSubmission || results.stream().noneMatch(MissingFileNotes::hasNoText)) {
            return results;
        }
        Sentence arrived = receivedFilesNote(
                Intakes.fileNames(request.submissions().get(0), Intakes.knownExercisesIn(request.content())));
        return results.stream()
                .map(each -> hasNoText(each)
                        ? each.with(
                                each.adjustment().with(expectedFilesNote(each)).with(arrived))
                        : each)
                .toList();
    }

    /** A teacher's grades folder also has learners from earlier commands, to whom this command's files do not belong. */
    private static boolean areOfOneLearner(List<Scored> results) {
        return results.stream().map(each -> each.result().learner()).distinct().count() == 1;
    }

    private static boolean hasNoText(Scored scored) {
        return scored.result().submitted().isEmpty();
    }

    private static Sentence expectedFilesNote(Scored scored) {
        String name = LessonId.of(scored.result().exercise()).name();
        return Sentence.of(
                "The grader looks in all folders for {0}.jsh, which /submit writes, for {0}.java, or for a changed class of the IDE project.",
                name);
    }

    private static Sentence receivedFilesNote(List<String> names) {
        if (names.isEmpty()) {
            return Sentence.of("The submission has no file that the grader can open.");
        }
        List<String> first = names.stream().sorted().limit(MAX_NAMES).toList();
        return names.size() > MAX_NAMES
                ? Sentence.of("The submission has these files and {1} more: {0}.", first, names.size() - MAX_NAMES)
                : Sentence.of("The submission has these files: {0}.", first);
    }
}
