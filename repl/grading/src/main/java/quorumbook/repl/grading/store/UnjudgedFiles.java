package quorumbook.repl.grading.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.repl.file.StoredFile;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.AttemptResult.Blame;
import quorumbook.repl.grading.result.Engine;
import tools.jackson.core.JacksonException;

/**
 * Reads the results that releases up to 1.11.0 have stored for work that was missing or unreadable. There is one file for each learner.
 * Guarded by the {@link Store}.
 */
final class UnjudgedFiles {
    static final String FILE = "unjudged.json";
    private static final String FORMAT = "quorumbook-unjudged/1";

    private final Path receipts;
    /** By learner and exercise. */
    private final Map<String, Map<String, AttemptResult>> results = new HashMap<>();

    record Content(String format, String learner, List<Group> groups) {}

    /** The exercises that one run left unjudged for the same reason. */
    record Group(Reason reason, List<Exercise> exercises) {}

    record Reason(String trouble, Blame blame, Instant gradedAt, Engine engine) {}

    record Exercise(String id, String title, int declared, long seed) {}

    UnjudgedFiles(Path receipts) {
        this.receipts = receipts;
    }

    /** Reads a learner's file, if it exists. The file has no verdicts, so a damaged file is only reported and skipped. */
    void read(String learner, Consumer<String> remarks) {
        Path file = file(learner);
        if (!Files.exists(file)) {
            return;
        }
        try {
            Content content = Manifest.MAPPER.readValue(StoredFile.bytes(file), Content.class);
            if (content == null) {
                throw new IOException("The file holds no object.");
            }
            if (content.format().equals(FORMAT) && content.learner().equals(learner)) {
                Map<String, AttemptResult> byExercise = new TreeMap<>();
                for (Group group : content.groups()) {
                    group.exercises().forEach(each -> byExercise.put(each.id(), result(learner, group.reason(), each)));
                }
                results.put(learner, byExercise);
            } else {
                remarks.accept(
                        Message.of("{0} belongs to another learner or a newer version, and does not count.", file));
            }
        } catch (IOException | JacksonException e) {
            remarks.accept(Message.of(
                    "Cannot read {0}, which lists the work that is missing. Grade that learner again, or delete the file.",
                    file));
        }
    }

    Stream<AttemptResult> all() {
        return results.values().stream().flatMap(byExercise -> byExercise.values().stream());
    }

    private Path file(String learner) {
        return receipts.resolve(FileName.of(learner)).resolve(FILE);
    }

    private static AttemptResult result(String learner, Reason reason, Exercise exercise) {
        String name = learner + "\n" + exercise.id() + "\n" + reason.trouble();
        return new AttemptResult(
                learner,
                exercise.id(),
                exercise.title(),
                UUID.nameUUIDFromBytes(name.getBytes(UTF_8)).toString(),
                exercise.seed(),
                "",
                reason.gradedAt(),
                Duration.ZERO,
                reason.engine(),
                Optional.of(reason.trouble()),
                reason.blame(),
                List.of(),
                exercise.declared(),
                List.of(),
                "",
                false,
                false);
    }
}
