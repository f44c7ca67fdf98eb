package quorumbook.repl.classroom.room;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import quorumbook.repl.classroom.protocol.ExerciseProgress;
import quorumbook.repl.classroom.protocol.HelpRequest;
import quorumbook.repl.classroom.protocol.Json;

/**
 * Everything that is stored about one learner, except their submissions.
 *
 * @param exercises the progress in each exercise that the learner has opened, by the exercise's id
 * @param handedIn the ids of the exercises for which a submission is stored
 * @param hand the learner's open request for help (a "raised hand")
 */
public record Learner(
        Identity identity,
        boolean left,
        Activity activity,
        Map<String, ExerciseProgress> exercises,
        Set<String> handedIn,
        Optional<Hand> hand)
        implements Json.Translatable {
    /** The classroom has no timetable, so anything older than this counts as part of an earlier class meeting. */
    public static final Duration LONGEST_MEETING = Duration.ofHours(3);

    public Learner {
        exercises = Map.copyOf(exercises);
        handedIn = Set.copyOf(handedIn);
    }

    /**
     * The data that never changes after the learner has joined.
     *
     * @param name unique in the class
     * @param folder the name of the learner's folder of submissions
     * @param tokenHash the token's SHA-256, so that a copy of the file cannot be used to act as the learner
     */
    public record Identity(int id, String name, String folder, String tokenHash) {}

    public record Hand(Instant raised, HelpRequest request) {
        public boolean isFromEarlierMeeting(Instant now) {
            return raised.plus(LONGEST_MEETING).isBefore(now);
        }

        /** Changes when the request changes, so that the teacher cannot dismiss a question that they have not seen. */
        public String version() {
            return Integer.toHexString(hashCode());
        }

        /** Appends this unanswered question to the next question. For an hour after raising the hand, the learner keeps their place. */
        Hand followedBy(HelpRequest next, Instant now) {
            String earlier = request.question();
            String joinedQuestions = earlier.isEmpty() ? next.question() : next.question() + " · " + earlier;
            String question = earlier.startsWith(next.question()) ? earlier : joinedQuestions;
            boolean keepsPlace = raised.plus(Duration.ofHours(1)).isAfter(now);
            HelpRequest requestWithCode =
                    next.lines().isEmpty() && next.program().isEmpty() ? request : next;
            return new Hand(
                    keepsPlace ? raised : now,
                    new HelpRequest(question, requestWithCode.lines(), requestWithCode.program()));
        }
    }

    static Learner joined(Identity identity, Instant now) {
        return new Learner(identity, false, Activity.opened("", now), Map.of(), Set.of(), Optional.empty());
    }

    public Optional<ExerciseProgress> progress(String exercise) {
        return Optional.ofNullable(exercises.get(exercise));
    }

    Learner withLeft(boolean hasLeft) {
        return new Learner(identity, hasLeft, activity, exercises, handedIn, hasLeft ? Optional.empty() : hand);
    }

    Learner withActivity(Activity next) {
        return new Learner(identity, left, next, exercises, handedIn, hand);
    }

    Learner withProgress(ExerciseProgress progress) {
        Map<String, ExerciseProgress> next = new HashMap<>(exercises);
        next.put(progress.exercise(), progress);
        return new Learner(identity, left, activity, next, handedIn, hand);
    }

    Learner withHandedIn(String exercise) {
        Set<String> next = new TreeSet<>(handedIn);
        next.add(exercise);
        return new Learner(identity, left, activity, exercises, next, hand);
    }

    Learner withHand(Optional<Hand> next) {
        return new Learner(identity, left, activity, exercises, handedIn, next);
    }
}
