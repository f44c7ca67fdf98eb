package quorumbook.repl.grading.queue;

import java.io.IOException;
import java.time.Duration;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.kafka.clients.producer.ProducerRecord;
import quorumbook.lessons.LessonId;
import quorumbook.repl.grading.run.GradingTask;

/**
 * One submission that a queue worker is to judge. The job does not specify a sandbox, because each worker chooses its own.
 *
 * @param id derived from the content, so that a result is still valid after the coordinator has restarted
 * @param limit how long the submission may run
 * @param extended whether the exercise's extended check runs after a pass
 */
public record Job(
        String id, String learner, String exercise, String text, long seed, Duration limit, boolean extended) {
    public static Job of(GradingTask task, Duration limit, GraderVersion version) {
        String exercise = task.exercise().toString();
        String id = DigestUtils.sha256Hex(String.join(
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

    /** @throws IOException if the bytes are not an encoded job */
    public static Job decode(byte[] bytes) throws IOException {
        return MessageCodec.decode(bytes, Job.class);
    }

    /** Encodes the job as one Kafka record. Even the largest allowed submission fits into one record. */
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
