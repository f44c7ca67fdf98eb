package quorumbook.repl.grading.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.repl.grading.run.GradeProcess;

/** A real coordinator, broker and workers, each a process, and one of them fails in the middle of a job. */
class QueueFaultsIT {
    @TempDir
    private Path folder;

    private TestBroker broker;
    private Room room;

    @BeforeEach
    void startBroker() throws Exception {
        room = new Room(folder);
        room.handInClass();
        broker = new TestBroker(folder.resolve("state"));
    }

    @AfterEach
    void endAll() throws Exception {
        broker.close();
        room.close();
    }

    @Test
    @Tag("ci")
    void theJobOfAKilledWorkerGoesToAnother() throws Exception {
        GradeProcess grade = grade();
        GradeProcess killed = workerAtBensJob(1);
        killed.process().destroyForcibly().waitFor();
        room.openGate();
        worker();

        room.awaitExit(grade, 0);
        room.assertClassIsGraded();
        assertThat(room.starts()).isEqualTo(2);
        assertThat(broker.runs()).isEmpty();
    }

    @Test
    void aWorkerThatWasPausedBeyondItsLockSendsNoResult() throws Exception {
        GradeProcess grade = grade();
        GradeProcess paused = workerAtBensJob(1);
        Room.signal("STOP", paused);
        GradeProcess other = workerAtBensJob(2);
        // The paused worker's submission can end now, so that it wakes up with a result at hand.
        Room.signal("STOP", grade);
        room.openGate();
        room.awaitWords(other, "Judged ben tree");
        Room.signal("CONT", paused);
        room.awaitWords(paused, "Lost the lock on ben tree");
        Room.signal("CONT", grade);

        room.awaitExit(grade, 0);
        room.assertClassIsGraded();
        assertThat(paused.said()).doesNotContain("Judged ben tree");
    }

    @Test
    void gradingGoesOnAfterTheBrokerIsKilledAndRestarted() throws Exception {
        GradeProcess grade = grade();
        workerAtBensJob(1);
        broker.killAndRestart();
        room.await(() -> room.starts() == 2);
        room.openGate();

        room.awaitExit(grade, 0);
        room.assertClassIsGraded();
    }

    @Test
    void aResumedCoordinatorRecordsWhatWorkersJudgedWhileItWasDead() throws Exception {
        GradeProcess killed = grade();
        GradeProcess worker = workerAtBensJob(1);
        killed.process().destroyForcibly().waitFor();
        room.openGate();
        room.awaitWords(worker, "Judged dora tree");
        worker.process().destroy();

        room.awaitExit(grade(), 0);
        room.assertClassIsGraded();
        assertThat(room.starts()).isEqualTo(1);
        assertThat(broker.runs()).isEmpty();
    }

    @Test
    void aJobThatUsesUpItsDeliveriesIsUnknownUntilTheNextRun() throws Exception {
        GradeProcess grade = grade();
        for (int delivery = 1; delivery <= TestBroker.DELIVERIES; delivery++) {
            workerAtBensJob(delivery).process().destroyForcibly().waitFor();
        }
        worker();

        room.awaitExit(grade, 2);
        assertThat(room.receipts()).containsExactly("ana PASS", "ben UNKNOWN", "cy FAIL", "dora PASS");
        assertThat(grade.said()).contains("ben, zookeeper/tree: No worker returned a result");

        room.openGate();
        room.awaitExit(grade(), 0);
        assertThat(room.receipts()).containsExactly("ana PASS", "ben UNKNOWN", "ben PASS", "cy FAIL", "dora PASS");
    }

    @Test
    void ctrlCEndsAWorkersJobWithoutAResultAndTheCoordinatorsTopics() throws Exception {
        GradeProcess grade = grade();
        GradeProcess worker = workerAtBensJob(1);
        worker.process().destroy();
        room.awaitWords(grade, " left.");
        grade.process().destroy();
        grade.process().waitFor();

        assertThat(grade.said()).contains("type the same command to go on");
        assertThat(room.receipts()).containsExactly("ana PASS");
        assertThat(broker.runs()).isEmpty();
    }

    private GradeProcess grade() throws IOException {
        return room.grade("--queue", broker.address());
    }

    private GradeProcess worker() throws IOException {
        return room.worker(broker.address(), "--trust");
    }

    private GradeProcess workerAtBensJob(int start) throws IOException, InterruptedException {
        GradeProcess worker = worker();
        room.await(() -> room.starts() == start);
        return worker;
    }
}
