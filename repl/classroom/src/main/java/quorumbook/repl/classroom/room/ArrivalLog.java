package quorumbook.repl.classroom.room;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import quorumbook.repl.classroom.protocol.Json;
import quorumbook.repl.grading.intake.Arrival;

/** The arrival times of all versions of one workbook's submissions, by the teacher's clock, oldest first. */
record ArrivalLog(List<Received> versions) {

    /**
     * @param time empty for a file whose arrival was not recorded, such as one that the teacher has put there
     * @param firstSent present if the workbook could not deliver the version at once
     */
    record Received(String exercise, String sha256, Optional<Instant> time, Optional<FirstSent> firstSent) {
        Arrival arrival() {
            return time.map(arrived -> firstSent
                            .map(sent -> Arrival.delayed(arrived, sent.time(), sent.classWasOff()))
                            .orElse(Arrival.at(arrived)))
                    .orElse(Arrival.UNKNOWN);
        }
    }

    /** @param time according to the workbook, which a learner could have modified */
    record FirstSent(Instant time, boolean classWasOff) {}

    static ArrivalLog read(Path file) throws IOException {
        return Files.exists(file) ? Json.readFile(file, ArrivalLog.class) : new ArrivalLog(List.of());
    }

    ArrivalLog with(String exercise, byte[] submission, Instant time, Optional<FirstSent> firstSent) {
        return with(new Received(exercise, DigestUtils.sha256Hex(submission), Optional.of(time), firstSent));
    }

    /** Returns a log that also lists this stored file, without a time, if it is not listed yet. */
    ArrivalLog withFileIfMissing(String exercise, byte[] stored) {
        String sha256 = DigestUtils.sha256Hex(stored);
        return versions.stream().anyMatch(each -> each.exercise.equals(exercise) && each.sha256.equals(sha256))
                ? this
                : with(new Received(exercise, sha256, Optional.empty(), Optional.empty()));
    }

    private ArrivalLog with(Received next) {
        return new ArrivalLog(Stream.concat(versions.stream(), Stream.of(next)).toList());
    }
}
