package quorumbook.repl.classroom.room;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import quorumbook.repl.classroom.protocol.Json;

/** A learner and the file that stores their state. Each member has its own lock, so the fsyncs of different learners run in parallel. */
public final class Member {
    private static final Duration LONG_ABSENCE = Duration.ofMinutes(30);

    private final Path file;
    private volatile Learner learner;
    private volatile Instant lastContact;
    private volatile List<ArrivalLog.Received> arrivals = List.of();

    Member(Path file, Learner learner, Instant lastContact) {
        this.file = file;
        this.learner = learner;
        this.lastContact = lastContact;
    }

    public Learner.Identity identity() {
        return learner.identity();
    }

    Learner learner() {
        return learner;
    }

    /** A copy of the workbook's {@link ArrivalLog}, which the teacher's page needs several times a second. */
    List<ArrivalLog.Received> arrivals() {
        return arrivals;
    }

    void readArrivals(Path root) throws IOException {
        arrivals = ArrivalLog.read(ClassFolder.arrivals(root, identity())).versions();
    }

    Instant lastContact() {
        return lastContact;
    }

    /**
     * Records the time of a request. After a long absence the activity is reset, so that the learner does not appear to be stuck. The reset
     * is saved with the next update, or recomputed after a restart.
     */
    synchronized void recordContact(Instant now) {
        if (lastContact.plus(LONG_ABSENCE).isBefore(now)) {
            learner = learner.withActivity(Activity.opened(learner.activity().lesson(), now));
        }
        lastContact = now;
    }

    /** Applies the change. The new state becomes visible only once it is on the disk. */
    synchronized void update(UnaryOperator<Learner> change) throws IOException {
        Learner next = change.apply(learner);
        if (!next.equals(learner)) {
            Json.writeFile(file, next);
            learner = next;
        }
    }
}
