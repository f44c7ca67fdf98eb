package quorumbook.repl.grading.queue;

import java.io.IOException;
import java.time.Duration;
import org.apache.kafka.clients.producer.ProducerRecord;
import quorumbook.lessons.LessonId;
import quorumbook.repl.file.Sha256;
import quorumbook.repl.grading.run.GradingTask;

/**
 * One submission to be judged. It does not specify the sandbox, which each worker chooses itself.
 *
 * @param id derived from the content, so that a result is still valid after the coordinator has restarted
 * @param limit how long the submission may run
 */
public record Job(
        String id, String learner, String exercise, String text, long seed, Duration limit, boolean extended) {
    public static Job of(GradingTask task, Duration limit, GraderVersion version) {
        String exercise = task.exercise().toString();
        String id = Sha256.of(String.join(
                "\n",
                task.learner(),
                exercise,
                task.sha256(),
                Long.toString(task.seed()),
                limit.toString(),
                Boolean.toString(task.extended()),
                version.program(),
                version.course()));
        return new Job(id, task.learner(), exercise, task.text(), task.seed(), limit, task.extended());
    }

    /** @throws IOException if it is not a job */
    public static Job decode(byte[] bytes) throws IOException {
        return MessageCodec.decode(bytes, Job.class);
    }

    /** A job needs no chunks, because even the largest allowed submission fits into one record. */
    public ProducerRecord<String, byte[]> toRecord(RunTopics run) {
        return new ProducerRecord<>(run.jobs().topic(), id, MessageCodec.encode(this));
    }

    public GradingTask task() {
        return GradingTask.of(learner, LessonId.of(exercise), text, seed).withExtended(extended);
    }

    /** For progress lines, such as {@code ana tree}. */
    public String label() {
        return learner + " " + LessonId.of(exercise).name();
    }
}
