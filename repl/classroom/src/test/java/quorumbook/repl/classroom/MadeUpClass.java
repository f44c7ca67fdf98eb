package quorumbook.repl.classroom;

import static quorumbook.repl.classroom.Fixtures.COURSE;
import static quorumbook.repl.classroom.Fixtures.at;
import static quorumbook.repl.classroom.Fixtures.mistake;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.repl.classroom.learner.ClassroomClient;
import quorumbook.repl.classroom.protocol.CheckSummary;
import quorumbook.repl.classroom.protocol.ExerciseProgress;
import quorumbook.repl.classroom.protocol.HelpRequest;
import quorumbook.repl.classroom.protocol.ProgressUpdate;
import quorumbook.repl.classroom.room.Curriculum;

/**
 * Thirty made-up learners, twelve minutes into an exercise. They send real requests, with made-up progress. The manual shows this class,
 * so its mistakes must not reveal a prediction.
 */
final class MadeUpClass {
    static final String SURNAME = "Example";

    private static final String EXERCISE = "zookeeper/epoch-beats-zxid";
    private static final List<String> FIRST_NAMES =
            List.of(("Ada Ben Cleo Dev Eli Fay Gus Hana Ivo Jun Kai Lea Max Nia Omar"
                            + " Pia Quin Rosa Sam Tara Uma Vic Wen Xia Yara Zoe Arlo Bea Cy Dana")
                    .split(" "));

    private final LocalClass teacher;
    private final List<ClassroomClient> learners = new ArrayList<>();
    private final List<String> exercises =
            COURSE.exercises().stream().map(Curriculum.Exercise::id).toList();

    private MadeUpClass(LocalClass teacher) {
        this.teacher = teacher;
    }

    static List<ClassroomClient> join(LocalClass teacher) throws IOException, InterruptedException {
        MadeUpClass room = new MadeUpClass(teacher);
        for (String name : FIRST_NAMES) {
            room.learners.add(teacher.join(name + " " + SURNAME));
        }
        room.work();
        return room.learners;
    }

    private void work() throws IOException, InterruptedException {
        for (int learner = 0; learner < learners.size(); learner++) {
            begin(learner);
        }
        fail(1, "starts-the-second");
        teacher.clock.advance(Duration.ofMinutes(4));
        fail(13, "answers-afterwards");
        fail(21, "starts-the-second");
        teacher.clock.advance(Duration.ofMinutes(5));
        learners.get(13)
                .raiseHand(
                        new HelpRequest("Where can I see how each server voted?", List.of("/start zk1", "/start zk3")));
        for (int learner : List.of(5, 9, 17, 25)) {
            fail(learner, "starts-the-second");
        }
        fail(29, "answers-afterwards");
        teacher.clock.advance(Duration.ofMinutes(3));
        learners.get(6).raiseHand(new HelpRequest("What is an epoch?", List.of()));
        for (int learner = 0; learner < learners.size(); learner++) {
            if (learner != 19) {
                learners.get(learner).reconnect();
            }
        }
    }

    private void begin(int learner) throws IOException, InterruptedException {
        ClassroomClient client = learners.get(learner);
        int focus = exercises.indexOf(EXERCISE);
        int current = focus + Map.of(3, -1, 19, -3, 8, 1, 16, 1, 24, 2).getOrDefault(learner, 0);
        List<ExerciseProgress> earlier = new ArrayList<>();
        for (int index = 0; index < current; index++) {
            boolean unfinished = (learner * 7 + index * 5) % 17 == 0 && index > 2 && index != focus;
            earlier.add(
                    unfinished
                            ? Fixtures.working(exercises.get(index), Map.of())
                            : Fixtures.passed(exercises.get(index)));
        }
        client.report(new ProgressUpdate("", true, earlier));
        if (current != focus || learner == 11 || learner == 27) {
            client.report(at(Fixtures.opened(exercises.get(current))));
        } else {
            boolean passed = learner % 4 == 0 || learner == 10;
            Map<String, String> predictions = predictions(passed || learner % 3 == 0, passed || learner % 5 == 0);
            client.report(
                    at(new ExerciseProgress(EXERCISE, true, passed, passed ? 1 : 0, 0, Optional.empty(), predictions)));
        }
        if (learner % 4 == 0) {
            client.handIn(EXERCISE, "// made up\n");
        }
    }

    private static Map<String, String> predictions(boolean knowsLeader, boolean knowsWrite) {
        return Map.of(
                "leader", knowsLeader ? "zk1" : "zk3",
                "decided-by", knowsLeader ? "epoch" : "zxid",
                "write-survives", knowsWrite ? "no" : "yes");
    }

    /** Opens the exercise anew, so that its time counts from now. */
    private void fail(int learner, String wrongAnswer) throws IOException, InterruptedException {
        Optional<CheckSummary> check = Optional.of(mistake(EXERCISE, wrongAnswer));
        Map<String, String> predictions = predictions(learner > 15, learner < 15);
        learners.get(learner)
                .report(new ProgressUpdate(
                        EXERCISE,
                        true,
                        List.of(new ExerciseProgress(EXERCISE, true, false, 2, 1, check, predictions))));
    }
}
