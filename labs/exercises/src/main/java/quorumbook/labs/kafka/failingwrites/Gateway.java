package quorumbook.labs.kafka.failingwrites;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.RetriableException;
import quorumbook.labs.Bench;
import quorumbook.labs.kit.Application;
import quorumbook.labs.kit.ApplicationLog;
import quorumbook.labs.kit.TopicService;

/** The drill's application. It gets one meter reading in each round, and retries refused readings in the next round. */
final class Gateway implements Application.Client {
    // A reading's size and age are slightly below the values that the task states, so that limits of exactly those
    // values are enough.
    private static final String SAMPLES = " 230".repeat(450);
    private static final Duration AGE = Duration.ofHours(6).minusMinutes(5);

    private final Bench bench;
    private long receivedReadings = 5;
    private long writtenReadings;
    private long restampedReadings;

    Gateway(Bench bench) {
        this.bench = bench;
    }

    long waitingReadings() {
        return receivedReadings - writtenReadings;
    }

    /** How many readings the topic stores with a different timestamp than they were sent with. */
    long restampedReadings() {
        return restampedReadings;
    }

    @Override
    public void round(ApplicationLog log) throws ExecutionException, InterruptedException {
        receivedReadings++;
        try (KafkaProducer<String, String> producer = TopicService.producer(bench)) {
            while (writtenReadings < receivedReadings) {
                ProducerRecord<String, String> reading = reading(writtenReadings + 1);
                RecordMetadata stored = producer.send(reading).get();
                writtenReadings++;
                // The acknowledgement has the timestamp that the broker wrote to its log.
                if (stored.timestamp() != reading.timestamp()) {
                    restampedReadings++;
                }
                log.info("Wrote reading " + writtenReadings + " to " + stored);
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RetriableException) {
                throw e;
            }
            log.error("Cannot write reading " + (writtenReadings + 1) + " (" + waitingReadings() + " waiting): "
                    + e.getCause());
        }
    }

    private ProducerRecord<String, String> reading(long number) {
        long measured = Instant.now().minus(AGE).toEpochMilli();
        return new ProducerRecord<>(bench.given().value("topic"), 0, measured, null, "reading-" + number + SAMPLES);
    }
}
