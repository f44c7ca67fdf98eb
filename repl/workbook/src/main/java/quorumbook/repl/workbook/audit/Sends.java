package quorumbook.repl.workbook.audit;

import java.io.BufferedReader;
import java.io.FileReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import quorumbook.agent.trace.SendLog;
import quorumbook.labs.kit.Message;

/** What producers have sent to one topic, from the files of {@link SendLog}. */
public record Sends(List<Send> all) {
    /**
     * @param mode how the producer learns the outcome
     * @param detail the position of an acknowledged record, or the exception of a failed send
     */
    public record Send(SendLog.Mode mode, String fingerprint, String text, Outcome outcome, String detail) {
        private Send with(Outcome newOutcome, String newDetail) {
            return new Send(mode, fingerprint, text, newOutcome, newDetail);
        }
    }

    public enum Outcome {
        ACKNOWLEDGED,
        FAILED,
        /** The producer still waits, or was killed while it waited. */
        OPEN
    }

    /** The sends that began after {@code from}. Those whose outcome came after {@code until} are open. */
    public static Sends read(Path folder, String topic, Instant from, Instant until) throws IOException, CannotTell {
        List<Send> all = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.sorted().toList()) {
                all.addAll(readFile(file, topic, from, until));
                if (all.size() > SendLog.MAX_SENDS) {
                    throw tooMany();
                }
            }
        }
        return new Sends(all);
    }

    private static Collection<Send> readFile(Path file, String topic, Instant from, Instant until)
            throws IOException, CannotTell {
        Map<String, Send> byNumber = new LinkedHashMap<>();
        try (BufferedReader lines = new BufferedReader(new FileReader(file.toFile(), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String[] fields = line.split("\t", -1);
                if (fields[0].equals("full")) {
                    throw tooMany();
                }
                if (fields[0].equals("sent") && fields.length == 7) {
                    if (fields[3].equals(topic) && Long.parseLong(fields[2]) >= from.toEpochMilli()) {
                        byNumber.put(
                                fields[1],
                                new Send(SendLog.Mode.valueOf(fields[4]), fields[5], fields[6], Outcome.OPEN, ""));
                    }
                } else if (fields.length == 4 && Long.parseLong(fields[2]) <= until.toEpochMilli()) {
                    Outcome outcome = fields[0].equals("failed") ? Outcome.FAILED : Outcome.ACKNOWLEDGED;
                    byNumber.computeIfPresent(fields[1], (number, send) -> send.with(outcome, fields[3]));
                }
            }
        }
        return byNumber.values();
    }

    private static CannotTell tooMany() {
        return new CannotTell(Message.of(
                "It follows at most {0} sends. /play with arguments starts a new playground.", SendLog.MAX_SENDS));
    }
}
