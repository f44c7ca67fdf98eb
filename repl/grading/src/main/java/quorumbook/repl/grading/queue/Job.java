package quorumbook.repl.grading.queue;

import java.io.IOException;
import java.time.Duration;
import org.apache.kafka.clients.producer.ProducerRecord;
import quorumbook.lessons.LessonId;
import quorumbook.repl.file.Sha256;
import quorumbook.repl.grading.run.Paper;

/**
 * One submission to be judged. It does not specify the sandbox, which each worker chooses itself.
 *
 * @param id derived from the content, so that a result is still valid after the coordinator has restarted
 * @param limit how long the submission may run
 */
public record Job(
        String id, String learner, String exercise, String text, long seed, Duration limit, boolean extended) {
    public static Job of(Paper paper, Duration limit, GraderVersion version) {
        String exercise = paper.exercise().toString();
        String id = Sha256.of(String.join(
                "\n",
                paper.learner(),
                exercise,
                paper.sha256(),
                Long.toString(paper.seed()),
                limit.toString(),
                Boolean.toString(paper.extended()),
                version.program(),
                version.course()));
        return new Job(id, paper.learner(), exercise, paper.text(), paper.seed(), limit, paper.extended());
    }

    /** @throws IOException if it is not a job */
    public static Job decode(byte[] bytes) throws IOException {
        return MessageCodec.decode(bytes, Job.class);
    }

    /** A job needs no chunks, because even the largest allowed submission fits into one record. */
    public ProducerRecord<String, byte[]> toRecord(RunTopics run) {
        return new ProducerRecord<>(run.jobs().topic(), id, MessageCodec.encode(this));
    }

    public Paper task() {
        return Paper.of(learner, LessonId.of(exercise), text, seed).withExtended(extended);
    }

    /** For progress lines, such as {@code ana tree}. */
    public String label() {
        return learner + " " + LessonId.of(exercise).name();
    }
}
