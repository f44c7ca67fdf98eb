package quorumbook.repl.grading.queue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.lessons.LessonId;
import quorumbook.repl.file.SavedText;
import quorumbook.repl.grading.run.GradingTask;

class MessagesTest {
    @Test
    void aResultWithTwoTriesArrivesUnchanged() throws Exception {
        JobResult sent = Samples.result(Samples.paper("ana", "unclear"), "pc-1");

        assertThat(sent.record().discarded()).isPresent();
        assertThat(received(sent.toRecords(Samples.RUN))).containsExactly(sent);
    }

    @Test
    void largeResultsAreSplitAndMayArriveInterleaved() throws Exception {
        JobResult first = Samples.result(Samples.paper("ana", "large"), "pc-1");
        JobResult second = Samples.result(Samples.paper("ana", "large"), "pc-2");
        List<ProducerRecord<String, byte[]>> records = new ArrayList<>(first.toRecords(Samples.RUN));
        records.addAll(second.toRecords(Samples.RUN));
        Collections.shuffle(records, new Random(3));

        assertThat(records).hasSizeGreaterThan(8).allMatch(record -> record.value().length < 600_000);
        assertThat(received(records)).containsExactlyInAnyOrder(first, second);
    }

    @Test
    void aResultThatItsWorkerDidNotSendToTheEndIsNoResult() throws Exception {
        List<ProducerRecord<String, byte[]>> records =
                Samples.result(Samples.paper("ana", "large"), "pc-1").toRecords(Samples.RUN);

        assertThat(received(records.subList(0, records.size() - 1))).isEmpty();
    }

    @Test
    void theLargestSubmissionFitsOneRecord() throws IOException {
        String text = new Random(1)
                .ints(SavedText.MAX_SUBMISSION_BYTES, 0x2000, 0x2100)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
        Job job = Samples.job(Samples.paper("Çelebi", text));
        byte[] value = job.toRecord(Samples.RUN).value();

        assertThat(value.length).isLessThan(Chunk.MAX_BYTES);
        assertThat(Job.decode(value)).isEqualTo(job);
    }

    @Test
    void aWorkerLearnsThatTheExtendedCheckIsAskedFor() throws IOException {
        GradingTask task = Samples.paper("ana", "right").withExtended(true);

        assertThat(Job.decode(Samples.job(task).toRecord(Samples.RUN).value()).task())
                .isEqualTo(task);
    }

    @Test
    void aJobsIdChangesWithEverythingThatCanChangeItsVerdict() {
        GradingTask task = Samples.paper("ana", "right");

        assertThat(Samples.job(task).id())
                .isEqualTo(Samples.job(Samples.paper("ana", "right")).id());
        assertThat(Stream.of(
                                Samples.job(task),
                                Samples.job(Samples.paper("ben", "right")),
                                Samples.job(Samples.paper("ana", "wrong")),
                                Samples.job(task.withExtended(true)),
                                Samples.job(GradingTask.of("ana", Samples.TREE, "right", 8)),
                                Samples.job(GradingTask.of("ana", LessonId.of("zookeeper/lock"), "right", 7)),
                                Job.of(task, Duration.ofSeconds(9), Samples.VERSION),
                                Job.of(task, Samples.LIMIT, GraderVersion.of("1.0.1", Samples.BOOK)))
                        .map(Job::id))
                .doesNotHaveDuplicates();
    }

    @Test
    void otherBytesAreRefused() {
        byte[] status = new WorkerStatus("pc-1", 1, List.of(), Optional.empty())
                .toRecord(Samples.RUN)
                .value();

        assertThatThrownBy(() -> Job.decode("hello".getBytes(UTF_8))).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> Job.decode(status)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> JobResult.decode(status)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> new Chunk.Assembler().add(new byte[3])).isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.0.0", "2.1.0-SNAPSHOT", "(unpackaged)"})
    void aTopicsNameTellsItsRun(String program) {
        RunTopics run = new RunTopics(GraderVersion.of(program, Samples.BOOK), "0123456789", 1_798_000_000_000L);

        assertThat(run.jobs().topic()).matches("[A-Za-z0-9.-]+");
        assertThat(RunTopics.parse(run.jobs().topic(), RunTopics.JOBS_PREFIX)).contains(run);
        assertThat(RunTopics.parse(run.results().topic(), RunTopics.JOBS_PREFIX))
                .isEmpty();
        assertThat(RunTopics.parse("quorumbook-jobs-of-somebody-else", RunTopics.JOBS_PREFIX))
                .isEmpty();
    }

    @Test
    void aRefusalNamesWhatDiffers() {
        GraderVersion own = new GraderVersion("1.0.0", "aaaaaaaaaaaa");

        assertThat(own.refusal(own)).isEmpty();
        assertThat(own.refusal(new GraderVersion("1.1.0", own.course())).orElseThrow())
                .contains("1.0.0", "1.1.0");
        assertThat(own.refusal(new GraderVersion("1.0.0", "bbbbbbbbbbbb")).orElseThrow())
                .contains("aaaaaaaaaaaa", "bbbbbbbbbbbb", "--course");
    }

    private static List<JobResult> received(List<ProducerRecord<String, byte[]>> records) throws IOException {
        Chunk.Assembler assembler = new Chunk.Assembler();
        List<JobResult> results = new ArrayList<>();
        for (ProducerRecord<String, byte[]> record : records) {
            Optional<byte[]> message = assembler.add(record.value());
            if (message.isPresent()) {
                results.add(JobResult.decode(message.get()));
            }
        }
        return results;
    }
}
