package quorumbook.repl.grading.intake;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import quorumbook.repl.file.StoredFile;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The content of {@code learners.json} in a grades folder: each learner's identity, by the key that names the learner in the results. A
 * folder that Quorumbook's first release wrote has no such file, so only the keys are known there.
 *
 * @param rows maps the key of a workbook that joined a classroom to the key of the gradebook row that the teacher assigned it to, or to
 *     {@link #REMOVED}
 * @param students the learner keys that were matched to each student of the current or an earlier roster, by digests of the student's name
 *     and ids
 */
public record Learners(Map<String, Identity> learners, Map<String, String> rows, Map<String, List<String>> students) {
    public static final String REMOVED = "";
    public static final String FILE = "learners.json";
    public static final Learners NONE = new Learners(Map.of(), Map.of());

    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    public Learners {
        learners = Collections.unmodifiableMap(new TreeMap<>(learners));
        // Files from earlier releases do not have these fields, so Jackson passes null.
        rows = Collections.unmodifiableMap(new TreeMap<>(Objects.requireNonNullElse(rows, Map.of())));
        students = Collections.unmodifiableMap(new TreeMap<>(Objects.requireNonNullElse(students, Map.of())));
    }

    public Learners(Map<String, Identity> learners, Map<String, String> rows) {
        this(learners, rows, Map.of());
    }

    public Learners withStudents(Map<String, List<String>> newStudents) {
        return new Learners(learners, rows, newStudents);
    }

    /** @throws IllegalArgumentException if the file exists and cannot be read; the message says what to do */
    public static Learners in(Path gradesFolder) {
        Path file = gradesFolder.resolve(FILE);
        try {
            return Files.exists(file) ? JSON.readValue(StoredFile.bytes(file), Learners.class) : NONE;
        } catch (IOException | JacksonException e) {
            throw new IllegalArgumentException(
                    "Cannot read %s. Restore it from a backup, or delete it: verdicts stay, and names are read again from the submissions."
                            .formatted(file),
                    e);
        }
    }

    public Identity identity(String key) {
        return learners.getOrDefault(key, Identity.named(key));
    }

    /** A copy that is updated with the identities in these submissions. */
    public Learners with(List<Intake> intakes) {
        Map<String, Identity> all = new TreeMap<>(learners);
        intakes.forEach(intake -> all.put(intake.learner(), intake.identity()));
        return new Learners(all, rows, students);
    }

    /** A copy that is updated with newer identities and rows, such as those of a classroom. */
    public Learners mergedWith(Learners newer) {
        Map<String, Identity> identities = new TreeMap<>(learners);
        identities.putAll(newer.learners);
        Map<String, String> allRows = new TreeMap<>(rows);
        allRows.putAll(newer.rows);
        return new Learners(identities, allRows, students);
    }

    /** The key of the gradebook row in which the work submitted under {@code key} counts; empty if the learner was removed. */
    public Optional<String> row(String key) {
        return Optional.of(rows.getOrDefault(key, key)).filter(row -> !row.equals(REMOVED));
    }

    public String json() {
        return JSON.writerWithDefaultPrettyPrinter().writeValueAsString(this) + "\n";
    }
}
