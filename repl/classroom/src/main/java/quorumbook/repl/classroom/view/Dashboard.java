package quorumbook.repl.classroom.view;

import java.text.Collator;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import quorumbook.labs.text.Texts;
import quorumbook.repl.classroom.protocol.Inbox;
import quorumbook.repl.classroom.room.Curriculum;
import quorumbook.repl.classroom.room.Room;

/**
 * The part of the teacher's page that changes. In projector mode this model holds no learner's name, so no template can show a name.
 *
 * @param learners the number of learners who have joined and not left
 * @param focus the short name of the exercise in focus, to which {@code shares}, the predictions, the quiz and "not started" refer
 * @param recordedCases the link to the recorded wrong answers of the exercise in focus
 * @param lastMessage the teacher's latest message with its age, or empty
 */
public record Dashboard(
        boolean projector,
        int learners,
        int connected,
        String focus,
        List<Share> shares,
        int handedIn,
        Attention attention,
        List<CommonFailure> failures,
        Optional<String> recordedCases,
        List<Histogram> predictions,
        List<QuizTally> quiz,
        Grid grid,
        String lastMessage,
        Enrolment enrolment) {
    private static final int MAX_FAILURES = 8;

    public static Dashboard of(
            Curriculum curriculum,
            List<Room.Presence> room,
            Inbox sentMessages,
            ViewOptions options,
            Instant now,
            Schedule schedule,
            Enrolment enrolment) {
        List<LearnerStatus> all = room.stream()
                .map(each -> new LearnerStatus(each.learner(), each.lastContact(), curriculum, now))
                .sorted(Comparator.comparing(LearnerStatus::name, Collator.getInstance(Locale.ROOT)))
                .toList();
        List<LearnerStatus> members = filter(all, each -> !each.learner().left());
        Optional<Curriculum.Exercise> chosen = curriculum.exercise(options.exercise());
        Optional<Curriculum.Exercise> focus = chosen.or(() -> mostOpenedExercise(curriculum, members))
                .or(() -> schedule.term()
                        .current(now)
                        .flatMap(due -> due.exercises().stream().findFirst())
                        .flatMap(curriculum::exercise))
                .or(() -> curriculum.exercises().stream().findFirst());
        return new Dashboard(
                options.projector(),
                members.size(),
                filter(members, LearnerStatus::isConnected).size(),
                focus.map(Curriculum.Exercise::name).orElse(""),
                focus.map(exercise -> Share.allOf(exercise, members)).orElse(List.of()),
                focus.map(exercise -> filter(
                                        all, each -> each.learner().handedIn().contains(exercise.id()))
                                .size())
                        .orElse(0),
                Attention.of(members, focus, options.projector()),
                chosen.map(exercise -> CommonFailure.in(exercise, members))
                        .orElseGet(() -> currentFailures(curriculum, members, focus)),
                focus.flatMap(exercise -> RecordedCase.mistakes(exercise).stream()
                        .findFirst()
                        .map(first -> RecordedCase.link(exercise, first))),
                focus.map(exercise -> Histogram.of(exercise, members)).orElse(List.of()),
                focus.map(exercise -> QuizTally.of(exercise, members)).orElse(List.of()),
                Grid.of(curriculum, all, focus, schedule, options.projector()),
                options.projector() ? "" : lastMessage(sentMessages, now),
                options.projector() ? enrolment.withoutNames() : enrolment);
    }

    /**
     * The exercise that most learners have open. A lesson without an exercise counts for the next exercise. Absent learners count only if
     * no learner is connected. Syllabus order breaks ties.
     */
    private static Optional<Curriculum.Exercise> mostOpenedExercise(
            Curriculum curriculum, List<LearnerStatus> members) {
        List<LearnerStatus> connected = filter(members, LearnerStatus::isConnected);
        List<LearnerStatus> counted = connected.isEmpty() ? members : connected;
        Map<String, Long> byExercise = new HashMap<>();
        counted.stream()
                .collect(Collectors.groupingBy(each -> each.learner().activity().lesson(), Collectors.counting()))
                .forEach((lesson, count) -> curriculum
                        .exerciseFrom(lesson)
                        .ifPresent(exercise -> byExercise.merge(exercise.id(), count, Long::sum)));
        return curriculum.exercises().stream()
                .filter(each -> byExercise.containsKey(each.id()))
                .max(Comparator.comparing(each -> byExercise.getOrDefault(each.id(), 0L)));
    }

    /**
     * Returns the most frequent failures. For the exercise in focus all learners count, as in {@link #shares()}. For any other exercise,
     * only the connected learners who have it open count.
     */
    private static List<CommonFailure> currentFailures(
            Curriculum curriculum, List<LearnerStatus> members, Optional<Curriculum.Exercise> focus) {
        return curriculum.exercises().stream()
                .flatMap(exercise -> {
                    boolean isInFocus = focus.map(Curriculum.Exercise::id).equals(Optional.of(exercise.id()));
                    List<LearnerStatus> counted =
                            isInFocus ? members : filter(members, each -> each.isConnected() && each.hasOpen(exercise));
                    return CommonFailure.in(exercise, counted).stream();
                })
                .sorted(Comparator.comparingInt(CommonFailure::learners).reversed())
                .limit(MAX_FAILURES)
                .toList();
    }

    private static String lastMessage(Inbox sentMessages, Instant now) {
        return sentMessages.messages().stream()
                .reduce((earlier, later) -> later)
                .map(last -> Texts.of(
                        "Sent {0} ago: {1}", Wording.duration(Duration.between(last.sent(), now)), last.text()))
                .orElse("");
    }

    private static List<LearnerStatus> filter(List<LearnerStatus> learners, Predicate<LearnerStatus> condition) {
        return learners.stream().filter(condition).toList();
    }
}
